import Directory
import Foundation
import JournalCore
import Kernel
import Web

/// The fields of a course.
struct OfferInputs: Inputs {
    /// The fields that can be edited while the course takes sign-ups; the others are set once, at creation.
    struct Changeable: Inputs {
        let title = Input.line("title", .tr("What the course is called"), maximumLength: CourseOffer.maximumTitleLength)
        let about = Input.text("about", .tr("About the course"), maximumLength: CourseOffer.maximumAboutLength).or("")
        let teacher = Input.identifier("teacher", .tr("Teacher")).explained(.tr("Choose a teacher of the school."))
        let smallest = Input.whole(
            "smallest", .tr("Smallest number of pupils"), in: 1...CourseOffer.maximumPupils,
            hint: .tr("With fewer the course does not open."))
        let largest = Input.whole(
            "largest", .tr("Largest number of pupils"), in: 1...CourseOffer.maximumPupils,
            hint: .tr("Whoever comes later waits for a free place."))
        let closesDay = day("closes", .tr("Pupils sign up until"))
        let closesTime = Input.time("closes-time", .tr("until (time)"))
    }

    /// The values that the form shows at first, also used for fields that a request omits.
    struct Defaults {
        let smallest: Int
        let largest: Int
        let opens: (day: Day, time: TimeOfDay)
        let closes: (day: Day, time: TimeOfDay)

        /// - Parameter known: the course that is changed; nil for a new one.
        init(_ known: CourseOffer?, _ visit: Visit) {
            func split(_ moment: Date) -> (Day, TimeOfDay) { (visit.zone.day(of: moment), visit.zone.timeOfDay(of: moment)) }
            smallest = known?.smallest ?? 10
            largest = known?.largest ?? 15
            opens = split(known?.opens ?? visit.now)
            closes = known.map { split($0.closes) } ?? (visit.today + 14, TimeOfDay("20:00") ?? .midnight)
        }
    }

    /// How many days from today a course's dates may lie, and how many days a period may last.
    private static let farthest = 400

    /// The optional second period, which is read only when one of its two days is filled in.
    static let secondPeriod = period(
        day("first-2", .tr("First day of another period"), hint: .tr("Where pupils choose between two periods; otherwise leave it empty.")),
        .day("last-2", .tr("Last day of another period")))

    let changeable = Changeable()
    let kind = Input.choice("kind", .tr("What it is"), of: CourseOffer.Kind.allCases) { kind in Phrase { kind.text($0) } }
        .or(.supplementary)
    let grades = Input.line("grades", .tr("For which grades"), maximumLength: 60, hint: .tr("Grades like 9–11; nothing for everybody."))
        .converted(.tr("Grades like 9–11; nothing for everybody."), read: { GradeRange.read($0) }, written: { GradeRange.text($0) }).or([])
    let times = Input.line(
        "times", .tr("When it meets"), maximumLength: 200,
        hint: .tr("Days and hours of each week, like this: Wed 15:00–15:45, Fri 15:00–15:45.")
    ).converted(timesError, read: { WeeklyTime.read($0) }, written: { WeeklyTime.typed($0) }).ifEmpty(timesError)
    let firstPeriod = period(day("first", .tr("First day")), .day("last", .tr("Last day")))
    let secondDays = [secondPeriod.first.optional, secondPeriod.last.optional]
    let opensDay = day("opens", .tr("Pupils sign up from"))
    let opensTime = Input.time("opens-time", .tr("at (time)"))

    private static let timesError = Phrase.tr("Write it like this: Wed 15:00–15:45, Fri 15:00–15:45.")

    private static func day(_ name: String, _ label: Phrase, hint: Phrase? = nil) -> Input<Day> {
        Input.day(name, label, hint: hint).within(days: -farthest...farthest)
    }

    private static func period(_ first: Input<Day>, _ last: Input<Day>) -> PeriodInput {
        PeriodInput(first, last, maximumDays: farthest, error: .tr("The last day: not before the first, and at most a year later."))
    }

    /// The inputs of a new course, which takes its ``Defaults`` for those that are absent.
    var ofNewCourse: any Inputs {
        let defaulted: any Inputs = opensDay.and(
            opensTime, changeable.closesDay, changeable.closesTime, changeable.smallest, changeable.largest)
        return and(defaulted.conditional)
    }

    /// Returns the form's fields: all for a new course (`known` is nil), only the editable ones for an existing one.
    func fields(_ form: FormRenderer, _ known: CourseOffer?, staff: [PersonRecord]) -> [Field] {
        let defaults = Defaults(known, form.visit)
        let title = form.field(changeable.title, known?.title)
        let about = form.field(changeable.about, known?.about)
        let teacher = form.field(changeable.teacher, known?.teacherID, among: staff.map { ($0.id, $0.name.full) })
        let sizes = [form.field(changeable.smallest, defaults.smallest), form.field(changeable.largest, defaults.largest)]
        let closes = [form.field(changeable.closesDay, defaults.closes.day), form.field(changeable.closesTime, defaults.closes.time)]
        guard known == nil else { return [title, about, teacher] + sizes + closes }
        let course = [title, form.field(kind), about, form.field(grades), teacher, form.field(times)]
        let periods = [form.field(firstPeriod.first), form.field(firstPeriod.last)] + secondDays.map { form.field($0) }
        let opens = [form.field(opensDay, defaults.opens.day), form.field(opensTime, defaults.opens.time)]
        return course + periods + sizes + opens + closes
    }
}
