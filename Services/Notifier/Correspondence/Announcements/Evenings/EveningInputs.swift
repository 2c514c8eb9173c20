import Foundation
import Kernel
import Web

/// The fields that announce a parents' evening. All but the day may be left as they are.
struct EveningInputs: Inputs {
    static let maximumSlots = 48

    /// The school; if omitted, the author's first.
    let school: Input<UUID?> = Input.identifier("school", .tr("School")).optional
    /// The chosen classes; none means all that the author may address.
    let classes: Input<[UUID]> = Input.identifier("class").many
    let headline: Input<String?> = Input.headline(.tr("Headline")).optional
    let text: Input<String?> = Input.body(.tr("Text")).optional
    let day: Input<Day> = Input.day("day", .tr("Day of the meetings")).within(days: 0...366)
        .explained(.tr("Choose a day from today on, within a year."))
    let begins: Input<TimeOfDay> = Input.time("begins", .tr("The first meeting begins"))
        .or(.midnight.adding(minutes: 18 * 60))
    let ends: Input<TimeOfDay> = Input.time("ends", .tr("The last meeting ends")).or(.midnight.adding(minutes: 20 * 60))
    let slotMinutes: Input<Int> = Input.whole("slot", .tr("Minutes for a meeting"), in: 5...60).or(10)
    let walkMinutes: Input<Int> = Input.whole("walk", .tr("Minutes to walk between teachers"), in: 0...30).or(10)
    let meetingsPerFamily: Input<Int> = Input.whole(
        "limit", .tr("Meetings for a family, at most"), in: 1...MeetingPlanner.maximumWishes
    ).or(6)
    let deadline: Input<Day?> = Input.day(
        "deadline", .tr("Last day of booking"), hint: .tr("If left empty, the day before the meetings.")
    ).optional
}

/// The fields in which a teacher says what he offers.
struct EveningOfferInputs: Inputs {
    let room: Input<String?> = Input.line("room", .tr("Room"), maximumLength: 40).optional
    /// The beginnings of the slots that he offers.
    let slots: Input<[TimeOfDay]> = Input.time("slot").many
    let isAway: Input<Bool> = Input.tick("away")
    /// Whether he comes in spite of a recorded absence or a trip.
    let comes: Input<Bool> = Input.tick("comes")
}

/// The fields with which an organiser takes a teacher off an evening, or puts him back.
struct EveningRemovalInputs: Inputs {
    let teacher: Input<UUID> = Input.identifier("teacher")
    let isRemoved: Input<Bool> = Input.tick("removed")
}

/// The fields of a family's forms.
enum MeetingInputs {
    /// One teacher of one child.
    static let pair: Input<MeetingPair> = Input.line("with", maximumLength: 80)
        .converted(.tr("Choose a teacher."), read: { MeetingPair(key: $0) }, written: { $0.key })
    static let pairs: Input<[MeetingPair]> = pair.many
    /// The meetings of the round that was shown, so that another parent's newer one is not confirmed unseen.
    static let held: Input<[UUID]> = Input.identifier("meeting").many
    static let time: Input<TimeOfDay> = Input.time("time", .tr("Another time"))

    /// What the page is shown after.
    enum Outcome: String, Sendable, CaseIterable {
        case published, partly, booked, saved, declined
    }

    static let outcome: Input<Outcome?> = Input.choice("done", of: Outcome.allCases).optional
}
