import Foundation
import Kernel
import Postgres

/// The classes out of which the latest change of year has taken pupils. A list that names them there is last year's: taken as it is, it
/// would move them back, bring graduates in again and, if complete, send the newcomers away.
struct LastYearsPlaces: Sendable {
    /// English; the catalogue has the Russian. A page that finds it in a report says so above the rows.
    static let refusal =
        "%@ left class %@ with the change of year: this looks like last year's list. A pupil is put back on his own page."

    private let classes: [String: ClassName]

    /// - Parameter numbers: of the pupils whom a list names.
    init(of numbers: [String], at school: UUID, in tx: borrowing Transaction) throws {
        let rows = try tx.rows(
            """
            select p.roster_number, k.grade, k.letter
            from person p join pupil u on u.person_id = p.id join year_change_step s on s.person_id = p.id
                join year_change c on c.id = s.change_id and c.school_id = u.school_id join class k on k.id = s.from_class_id
            where u.school_id = \(school) and p.roster_number = any(\(numbers)) and s.to_class_id is distinct from s.from_class_id
                and (u.ended or u.class_id <> s.from_class_id)
                and c.year = (select max(year) from year_change y where y.school_id = c.school_id and y.state = 'applied')
            """, as: String.self, Int.self, String.self)
        classes = Dictionary(rows.map { ($0.0, ClassName(grade: $0.1, letter: $0.2)) }) { first, _ in first }
    }

    /// Refuses the lines that name a pupil's class of last year.
    ///
    /// A refused line also stops a complete list from removing anybody.
    func refuse(in understood: inout WhoIsMeant.Understood<PupilLine>) {
        func isStale(_ line: Roster.Line<PupilLine>) -> Bool { classes[line.content.person.number] == line.content.className }
        understood.bad += understood.lines.filter(isStale).map { line in
            line.refused(Self.refusal, line.content.person.name.listed, line.content.className.compact)
        }
        understood.lines.removeAll(where: isStale)
    }
}
