import Foundation
import Kernel
import Postgres

/// The full names of pupils in a list to choose from, with the number that tells namesakes of one class apart.
///
/// Whole classes are read, so a pupil has the number of his class's sheets however few of them the list shows.
struct ClassmateLabels: Sendable {
    private let classes: [NameLabels]

    /// - Parameter people: those whom the list shows; adults may be among them.
    init(of people: [UUID], in tx: borrowing Transaction) throws {
        guard !people.isEmpty else {
            classes = []
            return
        }
        let pupils = try tx.records(
            """
            select u.class_id, p.id, p.surname, p.given_name, p.patronymic
            from pupil u join person p on p.id = u.person_id
            where u.class_id = any(array(select class_id from pupil where person_id = any(\(people)))) and not u.ended
            """
        ) { row in
            try (classID: row["class_id", as: UUID.self], person: NameLabels.Person(row["id"], row.name()))
        }
        classes = Dictionary(grouping: pupils) { $0.classID }.values.map { NameLabels($0.map { $0.person }) }
    }

    /// Returns «Белов Олег Ильич», or «Белов Олег Ильич (2)» where a classmate has the same full name.
    func fullName(of id: UUID, _ name: PersonName) -> String {
        classes.compactMap { $0.distinction(of: id) }.first.map { name.listed(with: $0) } ?? name.full
    }
}
