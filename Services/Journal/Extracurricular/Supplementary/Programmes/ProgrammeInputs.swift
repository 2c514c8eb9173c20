import Kernel
import Web

/// The fields of a programme's public description.
struct ProgrammeInputs: Inputs {
    let title = Input.line("title", .tr("What the programme is called"), maximumLength: Programme.maximumTitleLength)
        .ifEmpty(.tr("Write at least a word."))
    let direction = Input.choice("direction", .tr("Field of study"), of: Programme.Direction.allCases, title: { .tr($0.english) })
    let about = Input.text("about", .tr("What is learned, and what it gives"), maximumLength: Programme.maximumTextLength).or("")
    let fromAge = Input.whole("from-age", .tr("Youngest age"), in: Programme.youngest...Programme.oldest)
    let untilAge = Input.whole(
        "until-age", .tr("Oldest age"), in: Programme.youngest...Programme.oldest, hint: .tr("In whole years, on the first day of study."))
    let payment = Input.choice("payment", .tr("Payment"), of: Programme.Payment.allCases, title: { .tr($0.english) })
    let price = Input.sum(
        "price", .tr("Price of the whole period"), in: Money.zero...Money(roubles: 1_000_000),
        hint: .tr("Empty where it is free of charge.")
    ).optional
    let hours = Input.whole(
        "hours", .tr("Academic hours"), in: 1...Programme.maximumHours,
        hint: .tr("Of the whole period; the certificate pays by them. If empty, they are counted from the timetable, 45 minutes each.")
    ).optional
    let takesSpecialNeeds = Input<Bool>.choice(
        "needs", .tr("Special needs"),
        among: [
            ("no", false, .tr("no conditions for children with special needs")), ("yes", true, .tr("for children with special needs too")),
        ]
    ).or(false)
}

/// A group of a programme: its period, its places, and a row for each day of the week.
struct ProgrammeGroupInputs: Inputs {
    /// How many days from today a group may begin or end; a farther date is taken for a typo.
    private static let farthest = 1200

    let title = Input.line("title", .tr("What the group is called"), maximumLength: Programme.maximumTitleLength)
        .ifEmpty(.tr("Write at least a word.")).assisted(placeholder: .tr("Group 1, beginners"))
    let period = PeriodInput(
        day("starts", .tr("First day")), day("ends", .tr("Last day")), maximumDays: 2 * farthest, error: .tr("It ends before it begins."))
    let places = Input.whole("places", .tr("How many places"), in: 1...ProgrammeGroup.maximumPlaces)
    let from = Input.time("from-{row}").optional
    let until = Input.time("until-{row}").optional
    let isOpen = Input<Bool>.choice(
        "open", .tr("Applications"), among: [("yes", true, .tr("families can apply")), ("no", false, .tr("enrolment is closed"))]
    ).or(true)

    private static func day(_ name: String, _ label: Phrase) -> Input<Day> {
        Input.day(name, label).within(days: -farthest...farthest).explained(.tr("Write a day of these years."))
    }
}
