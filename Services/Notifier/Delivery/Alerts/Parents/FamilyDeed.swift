import Events
import Foundation
import Kernel
import Web

/// What an adult has done for a child. It is stored as JSON, so a released case keeps its name and its labels.
enum FamilyDeed: Sendable, Equatable, Codable {
    case tripAnswered(title: String, agrees: Bool)
    /// Staff have entered an answer from paper, or removed one if `agrees` is nil.
    case tripPaper(title: String, agrees: Bool?)
    case pollAnswered(title: String, answer: String)
    case anonymousPollAnswered(title: String)
    case meeting(step: MeetingStep, teacher: UUID, day: Day)
    case eveningDeclined(day: Day)
    case meal(name: String, days: [Day], isWanted: Bool)
    case standingMeal(name: String, from: Day, isWanted: Bool)
    /// With `cameOn`, staff have ended the note because the child came to school on that day.
    case absenceNote(step: AbsenceNoteStep, from: Day, until: Day, isPartOfDay: Bool, cameOn: Day? = nil)
    /// The permission to leave that staff have given for a day is taken back.
    case leaveWithdrawn(day: Day)
    case weakened(what: Weakening)
    /// A collector, or else the permission to leave the extended-day group alone, is added or withdrawn.
    case pickupList(collector: String?, aloneFrom: TimeOfDay?, isWithdrawn: Bool)

    /// A change of a booking at a parents' evening, with times by the school's clock.
    enum MeetingStep: Sendable, Equatable, Codable {
        case booked(time: String)
        case moved(from: String, to: String)
        case cancelled(time: String)
        case joinedList
        case leftList
    }

    /// The topic that a parent needs in order to be told; nil if every legal guardian is told.
    var topic: Topic? {
        switch self {
        case .tripAnswered, .tripPaper, .pollAnswered, .anonymousPollAnswered, .meeting, .eveningDeclined: .messages
        case .meal, .standingMeal: .meals
        case .absenceNote: .attendance
        case .weakened, .pickupList, .leaveWithdrawn: nil
        }
    }

    /// Whether it concerns the child's safety or money, so that `ProtectionAlerts` sends its alert at once.
    var isOfProtection: Bool {
        switch self {
        case .weakened, .pickupList, .leaveWithdrawn: true
        default: false
        }
    }

    var isOfPickupList: Bool { if case .pickupList = self { true } else { false } }

    /// Whether it is kept from a parent who may not take the child.
    var concernsRelease: Bool {
        switch self {
        case .weakened(let what): what.concernsRelease
        case .absenceNote(_, _, _, let isPartOfDay, _): isPartOfDay
        default: isOfProtection
        }
    }

    /// The last day that it names.
    var day: Day? {
        switch self {
        case .tripAnswered, .tripPaper, .pollAnswered, .anonymousPollAnswered, .pickupList: nil
        case .weakened(let what): what.day
        case .meeting(_, _, let day), .eveningDeclined(let day), .standingMeal(_, let day, _), .leaveWithdrawn(let day): day
        case .absenceNote(_, _, let until, _, let cameOn): cameOn ?? until
        case .meal(_, let days, _): days.max()
        }
    }

    /// Whether it is shown in the portal only, because the traces of an alert would show who has voted.
    var isSecret: Bool { if case .anonymousPollAnswered = self { true } else { false } }

    var isOfTrip: Bool {
        switch self {
        case .tripAnswered, .tripPaper: true
        default: false
        }
    }

    /// Whether it is a step of a trip or an illness, whose later steps outdate it.
    var isStep: Bool { if case .absenceNote = self { true } else { isOfTrip } }

    var mealName: String? {
        switch self {
        case .meal(let name, _, _), .standingMeal(let name, _, _): name
        default: nil
        }
    }

    /// The order or cancellation of a meal that this one takes back.
    var opposite: FamilyDeed? {
        switch self {
        case .meal(let name, let days, let isWanted): .meal(name: name, days: days, isWanted: !isWanted)
        case .standingMeal(let name, let from, let isWanted): .standingMeal(name: name, from: from, isWanted: !isWanted)
        default: nil
        }
    }

    /// Returns a phrase that names neither the child nor the author: «отменён обед на 11–15 января».
    ///
    /// - Parameter other: the name of the teacher, the invited adult or the other child, if the reader may know it.
    func phrase(other: String?, _ words: Words) -> String {
        switch self {
        case .weakened(let what): return what.phrase(other: other, words)
        case .pickupList(let collector?, _, let isWithdrawn):
            return isWithdrawn
                ? words.tr("removed from the pickup list: %@", collector) : words.tr("added to the pickup list: %@", collector)
        case .pickupList(_, let from, let isWithdrawn):
            guard let from, !isWithdrawn else { return words.tr("no longer allowed to leave the extended-day group alone") }
            return words.tr("allowed to leave the extended-day group alone from %@", from.text)
        case .tripAnswered(let title, let agrees):
            return agrees ? words.tr("agreed to the trip “%@”", title) : words.tr("declined the trip “%@”", title)
        case .tripPaper(let title, let agrees):
            guard let agrees else { return words.tr("a paper answer about the trip “%@” removed as a mistake", title) }
            return agrees
                ? words.tr("a paper consent to the trip “%@” entered", title) : words.tr("a paper refusal of the trip “%@” entered", title)
        case .pollAnswered(let title, let answer): return words.tr("answered the poll “%@”", title) + " — " + answer
        case .anonymousPollAnswered(let title): return words.tr("answered the anonymous poll “%@”", title)
        case .meeting(let step, _, let day):
            let teacher: String = other ?? words.tr("a former member")
            return "\(Self.phrase(of: step, on: words.format.date(day), words)) (\(teacher))"
        case .eveningDeclined(let day): return words.tr("booking with teachers on %@ declined", words.format.date(day))
        case .meal(let name, let days, let isWanted):
            return isWanted
                ? words.tr("%@ ordered for %@", words.meal(name), words.dates(days))
                : words.tr("%@ cancelled for %@", words.meal(name), words.dates(days))
        case .standingMeal(let name, let from, let isWanted):
            return isWanted
                ? words.tr("%@ ordered for every day from %@ on", words.meal(name), words.format.date(from))
                : words.tr("%@ cancelled for every day from %@ on", words.meal(name), words.format.date(from))
        case .leaveWithdrawn(let day): return words.tr("the permission to leave school on %@ withdrawn", words.format.date(day))
        case .absenceNote(_, _, _, _, let cameOn?):
            return words.tr("absence note ended: the child came to school on %@", words.format.date(cameOn))
        case .absenceNote(let step, let from, let until, let isPartOfDay, nil):
            let dates: String = from < until ? words.format.days(from, until) : words.format.date(from)
            let days: String = isPartOfDay ? words.tr("%@, some lessons", dates) : dates
            return switch step {
            case .sent: words.tr("absence note sent for %@", days)
            case .corrected: words.tr("absence note corrected, now for %@", days)
            case .withdrawn: words.tr("absence note for %@ withdrawn", days)
            }
        }
    }

    private static func phrase(of step: MeetingStep, on date: String, _ words: Words) -> String {
        switch step {
        case .booked(let time): words.tr("meeting with a teacher booked for %@ at %@", date, time)
        case .moved(let from, let to): words.tr("meeting with a teacher on %@ moved from %@ to %@", date, from, to)
        case .cancelled(let time): words.tr("meeting with a teacher on %@ at %@ cancelled", date, time)
        case .joinedList: words.tr("joined a teacher's waiting list for %@", date)
        case .leftList: words.tr("left a teacher's waiting list for %@", date)
        }
    }
}
