import Events
import Foundation
import Kernel
import Postgres
import Web

/// The form that asks from which day and into which class a leaver returns.
struct ReturnPage: Page {
    static let template: String = "entry/return"

    let title: String
    let section: String = "leavers"
    let name: String
    let back: String
    let action: String
    /// The form of an order, which can admit the pupil on a day to come.
    let order: String
    /// Empty for a pupil who is at the school already.
    let fields: [Field]
    let closedPeriods: ClosedPeriodsNote

    /// Returns the page's address; nil if this reader can admit this leaver only by an order.
    static func address(of leaver: UUID, at school: UUID, for visit: Visit, in tx: borrowing Transaction) throws -> String? {
        guard try SchoolsOf.keeper(visit.viewer, [.curator, .secretary], in: tx).contains(school) else { return nil }
        let isListed: Bool? = try tx.first(
            """
            select u.ended and u.class_id is not null and p.roster_number is not null
            from pupil u join person p on p.id = u.person_id where u.person_id = \(leaver) and u.school_id = \(school)
            """, as: Bool.self)
        return isListed == true ? Routes.address("/identity/schools/{school}/leavers/{person}/return", school, leaver) : nil
    }

    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let school: UUID = try visit.uuid("school")
        let id: UUID = try visit.uuid("person")
        let (leaver, classes) = try await database.read { tx in
            let leaver = try tx.record(
                """
                select p.surname, p.given_name, p.patronymic, u.class_id, u.ended,
                    (select max(k.until_on) + 1 from past_class k where k.person_id = p.id) as left_on
                from pupil u join person p on p.id = u.person_id
                where u.person_id = \(id) and u.school_id = \(school) and u.class_id is not null
                    and (not u.ended or p.roster_number is not null)
                """
            ) { row in
                try (
                    name: row.name(), classID: row["class_id", as: UUID.self], leftOn: row["left_on", as: Day?.self],
                    hasLeft: row["ended", as: Bool.self]
                )
            }
            guard let leaver else { throw Problem.notFound }
            return (leaver, try ListedClass.of(school, in: tx))
        }
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let inputs: ReturnInputs = EntryRoutes.returning
        title = visit.tr("Take the pupil back")
        name = leaver.name.full
        back = Routes.address("/identity/schools/{school}/leavers", school)
        action = Routes.address("/identity/schools/{school}/leavers/{person}/return", school, id)
        order = visit.newOrder(.enrolment, about: id, at: school)
        let choices: [(value: UUID?, title: String)] = classes.map { ($0.id, $0.name.text) }
        let blank: String? = classes.contains { $0.id == leaver.classID } ? nil : visit.tr("not chosen")
        let hint: String? = leaver.leftOn.map {
            visit.tr("The first day away was %@. With that day and the same class, the pupil has never left.", visit.fullDate($0))
        }
        let asked: [Field] = [
            form.field(inputs.schoolClass, .some(leaver.classID), among: choices, blank: blank),
            form.field(inputs.since, .some(visit.today), hint: hint),
        ]
        fields = leaver.hasLeft ? asked : []
        closedPeriods = ClosedPeriodsNote(at: school, watching: inputs.since.name, today: visit.today, of: id)
    }
}
