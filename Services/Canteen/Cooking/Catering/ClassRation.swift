import Directory
import Foundation
import Kernel
import Postgres

/// The facts that decide which ration a class eats, without its pupils' own rations.
struct ClassRation: Sendable {
    private let grade: Int?
    private let chosen: DatedRation?

    /// Returns by school the current classes with their choices for a day and the later ones, in two statements.
    static func all(at schools: [UUID], from day: Day, in transaction: borrowing Transaction) throws -> [UUID: [ClassRation]] {
        let classes: [UUID: [ClassRecord]] = try Directory.classes(ofSchools: schools, in: transaction)
        let rows: [(UUID, JSON<DatedRation>)] = try transaction.rows(
            """
            select c.id, jsonb_build_object('latest', r.ration, 'former', \(FormerRation.list(ofClass: "c.id", from: day)))
            from unnest(\(classes.values.flatMap { $0.map(\.id) })::uuid[]) as c (id) left join class_ration r on r.class_id = c.id
            """, as: UUID.self, JSON<DatedRation>.self)
        let chosen: [UUID: JSON<DatedRation>] = Dictionary(rows) { $1 }
        return classes.mapValues { own in own.map { ClassRation(grade: $0.name.grade, chosen: chosen[$0.id]?.value) } }
    }

    /// Returns a pupil of the class who has no ration of his own on the day.
    func eater(on day: Day) -> Eater {
        Eater(rations: [chosen?.ration(on: day)].compactMap(\.self), grade: grade)
    }
}
