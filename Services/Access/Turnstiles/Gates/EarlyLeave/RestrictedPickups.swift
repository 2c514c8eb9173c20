import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Words the parents to whom the school may not hand a child over. It never names the document.
enum RestrictedPickups {
    /// Returns the warning about one child's parents.
    static func warning(against parents: [PersonRecord], _ visit: Visit) -> String {
        visit.tr("May not take the child: %@", parents.map(\.name.full).joined(separator: "; "))
    }

    /// Returns a line for each of these pupils who has such a parent today.
    static func lines(about pupils: [ChildRecord], for visit: Visit, in tx: borrowing Transaction) throws -> [String] {
        lines(pupils, try Directory.restrictedParents(of: pupils.map(\.id), on: visit.today, in: tx), visit)
    }

    /// Returns a line for each of a school's pupils who has such a parent today.
    static func lines(at school: UUID, for visit: Visit, in tx: borrowing Transaction) throws -> [String] {
        let parents: [UUID: [PersonRecord]] = try Directory.restrictedParents(at: school, on: visit.today, in: tx)
        guard !parents.isEmpty else { return [] }
        return lines(try Directory.attending(school, among: parents.keys.sorted(), on: visit.today, in: tx), parents, visit)
    }

    private static func lines(_ pupils: [ChildRecord], _ parents: [UUID: [PersonRecord]], _ visit: Visit) -> [String] {
        pupils.compactMap { pupil in
            let who: String = [pupil.listedName, pupil.className?.description].compactMap(\.self).joined(separator: ", ")
            return parents[pupil.id].map { "\(who). \(warning(against: $0, visit))" }
        }
    }
}
