import Events
import Foundation
import JournalCore
import Kernel
import Web

/// The page on which the absence form stands, and to which it leads back.
enum AbsenceOrigin: Sendable, Equatable {
    case classPage
    /// The page of the class's absences.
    case list
    /// Canteen's order of a day's meals.
    case meals(Day)

    struct Query: Inputs {
        let list: Input<Bool> = Input.tick("list", value: "1")
        let meals: Input<Day> = Input.day("meals")
    }

    /// What the answer to a form says beside its outcome.
    struct Details: Inputs {
        let pupil: Input<UUID> = Input.identifier("about")
        /// The last day and the reason of the absence that his arrival has ended.
        let dropped: Input<Day> = Input.day("dropped")
        let reason: Input<AbsenceNoteReason> = Input.choice("why", of: AbsenceNoteReason.allCases)
    }

    static let inputs: Query = Query()
    static let details: Details = Details()

    init(of visit: Visit) {
        self = visit.query(Self.inputs.meals).map { .meals($0) } ?? (visit.isAsked(Self.inputs.list) ? .list : .classPage)
    }

    /// The day that the page is about; nil for today.
    var day: Day? { if case .meals(let day) = self { day } else { nil } }

    /// The query by which a form's address names the page.
    var query: KeyValuePairs<String, (any AddressValue)?> { ["list": self == .list ? 1 : nil, "meals": day] }

    /// Returns whether the page lists a note.
    func lists(_ note: AbsenceNote, today: Day) -> Bool {
        if let day { return note.term.takesIn(day) }
        guard note.isByTeacher else { return note.term.takesIn(today) }
        return note.term.until >= today - (self == .list ? EnterAbsence.daysBack : 0)
    }

    /// - Parameter note: the note that was published last. Canteen's page waits for it, so that it shows the changed order.
    /// - Parameter pupil: whom the answer names.
    /// - Parameter dropped: the last day that his arrival has dropped.
    func back(to schoolClass: UUID, _ done: ClassForms.Done, note: AbsenceNote? = nil, pupil: UUID? = nil, dropped: Day? = nil) -> Answer {
        let query: KeyValuePairs<String, (any AddressValue)?> = [
            "done": done.rawValue, "about": pupil, "dropped": dropped, "why": dropped == nil ? nil : note?.reason.rawValue,
        ]
        let last: Day? = note.map { $0.state == .withdrawn ? $0.term.from - 1 : $0.term.until }
        return switch self {
        case .classPage: .seeOther(Routes.address("/journal/classes/{class}/today", schoolClass, query: query))
        case .list: .seeOther(Routes.address("/journal/classes/{class}/absences", schoolClass, query: query))
        case .meals(let day):
            .seeOther(
                Routes.address(
                    "/canteen/classes/{class}/meals", schoolClass,
                    query: ["day": day, "absence": done.rawValue, "note": note?.id, "last": last]))
        }
    }
}
