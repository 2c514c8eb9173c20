import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The part of a class's meal order in which its teacher enters and ends absences (BS-4).
///
/// Journal draws the form and stores the absence as a confirmed note. The meals follow when that note arrives here.
struct ClassAbsences: Encodable, Sendable, Equatable {
    /// The outcome of Journal's form.
    enum Done: String, CaseIterable, Sendable {
        case recorded, shortened, withdrawn, came, reason, nothing
    }

    /// The address of Journal's fragment.
    let fragment: String
    /// The address of the class's page, for a browser that has not loaded the fragment.
    let classPage: String
    /// A sentence on what a record does to the day's meals; nil if none are cooked.
    let effect: String?
    /// Sentences on what the form has just done.
    let done: String?
    /// The address that opens the page again, while the order has not followed the form.
    let again: String?

    private static let pause: Duration = .milliseconds(100)
    private static let mostPauses: Int = 10

    /// Waits up to a second for the note that Journal's form has just changed, and returns whether the order has followed it.
    static func awaitNote(of schoolClass: UUID, _ visit: Visit, _ database: Database) async throws -> Bool {
        let query: ClassMealsPage.Query = ClassMealsPage.query
        guard let note = visit.query(query.note) else { return true }
        let last: Day? = visit.query(query.lastDay)
        for pauses in 0...mostPauses {
            if pauses > 0 { try await Task.sleep(for: pause) }
            let hasArrived: Bool? = try await database.read { tx in
                try tx.first(
                    """
                    select n.ended or (n.until_on > \(last)::date) is not true from absence_note n
                    join \(Directory.pupilsInClasses) p on p.person_id = n.person_id where n.id = \(note) and p.class_id = \(schoolClass)
                    """, as: Bool.self)
            }
            if hasArrived == true { return true }
        }
        return false
    }

    /// - Parameters:
    ///   - isOpen: whether the day's meals can still be ordered; nil if none are cooked for the class.
    ///   - hasFollowed: whether the order has followed the form that led here.
    init(of schoolClass: UUID, on day: Day, isOpen: Bool?, hasFollowed: Bool, _ visit: Visit) {
        fragment = Routes.address("/journal/classes/{class}/day-absences", schoolClass, query: ["day": day])
        classPage = Routes.address("/journal/classes/{class}/today", schoolClass)
        effect = isOpen.map {
            $0
                ? visit.tr("A recorded absence takes the pupil off this day's meals.")
                : visit.tr("Ordering has closed: if you record an absence now, the pupil's meals stay ordered.")
        }
        let outcome: Done? = visit.query(ClassMealsPage.query.absence)
        done = outcome.map {
            switch $0 {
            case .recorded: visit.tr("The absence is recorded.")
            case .withdrawn: visit.tr("The record of the absence is undone.")
            case .shortened: visit.tr("The absence is shortened.")
            case .came: visit.tr("The absence is over.")
            case .reason: visit.tr("The missed lessons have got the reason. The meals are unchanged.")
            case .nothing: visit.tr("No missed lesson has got this reason. The meals are unchanged.")
            }
        }
        let note: UUID? = visit.query(ClassMealsPage.query.note)
        let last: Day? = visit.query(ClassMealsPage.query.lastDay)
        again =
            hasFollowed
            ? nil
            : Routes.address(
                "/canteen/classes/{class}/meals", schoolClass,
                query: ["day": day, "absence": outcome?.rawValue, "note": note, "last": last])
    }
}
