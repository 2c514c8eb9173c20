import Foundation
import Kernel
import Postgres
import Tables

/// Finds the school of each line about a guardian: a list of parents need not name it, and their numbers are those of their child's school.
struct SchoolsOfChildren {
    /// The imported lists, with each pupil's school already resolved.
    let roster: Roster

    /// Returns the guardians' lines with their schools filled in.
    ///
    /// A line whose child is not found keeps an empty school, and is refused later.
    func lines(in tx: borrowing Transaction) throws -> WhoIsMeant.Understood<GuardianLine> {
        let codes = Set(try RosterKnown.schools(in: tx).keys)
        let rows = Dictionary(roster.pupils.map { ("\($0.number) \($0.file)", $0.content.school) }) { first, _ in first }
        let listed = Dictionary(grouping: roster.pupils.map(\.content), by: \.person.number)
        let named = Set(rows.values)
        let stored = codes.count > 1 ? try storedSchools(in: tx) : [:]
        var indexes: [String: PupilIndex] = [:]
        // The number of a pupil whose own row was refused must not find another school's child.
        let refused = Set(roster.bad.map(\.file))
        let staysWithin = roster.tables.contains { $0.places["birth_date"] != nil && refused.contains($0.name) }
        var understood = WhoIsMeant.Understood<GuardianLine>()
        for var line in roster.guardians {
            var found: Set<String> = []
            switch line.content.child {
            case .line(let row): found = [rows["\(row) \(line.file)"] ?? ""]
            case _ where codes.contains(line.content.school): found = [line.content.school]
            case _ where codes.count == 1: found = codes
            case .number(let number, _): found = listed[number].map { Set($0.map(\.school)) } ?? stored[number] ?? []
            case .name(let name, let className):
                for code in codes where indexes[code] == nil { indexes[code] = try PupilIndex.read(of: code, in: tx) }
                found = Set(indexes.filter { !$0.value.numbers(called: name, in: className).isEmpty }.keys)
            }
            let isInferred = codes.count > 1 && !codes.contains(line.content.school)
            if isInferred, staysWithin || !found.isDisjoint(with: named) { found.formIntersection(named) }
            guard found.count < 2 else {
                understood.bad.append(line.refused("several schools have such a pupil: write the school's code in a column «school»"))
                continue
            }
            line.content.school = found.first ?? ""
            understood.lines.append(line)
        }
        return understood
    }

    /// Returns, by list number, a school code for each stored pupil with that number.
    ///
    /// It is the school whose lists gave the number, or the pupil's present one if several did.
    private func storedSchools(in tx: borrowing Transaction) throws -> [String: Set<String>] {
        let rows = try tx.rows(
            """
            select distinct on (n.number, n.person_id) n.number, s.code
            from unnest(\(Array(Set(roster.guardians.map(\.content.pupilNumber))))::text[]) as t (number)
                join list_number n on lower(n.number) = lower(t.number) and n.number = t.number
                join pupil u on u.person_id = n.person_id join school s on s.id = n.school_id
            order by n.number, n.person_id, n.is_borrowed, n.school_id <> u.school_id, s.code
            """, as: String.self, String.self)
        return Dictionary(grouping: rows, by: \.0).mapValues { Set($0.map(\.1)) }
    }
}
