import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The earlier schools that have marks of a pupil whose present school keeps its own in another system.
struct SchoolsWithMarks: Sendable {
    let present: SchoolRecord
    /// His stays at the schools that keep their marks here.
    let stays: [ClassStay]

    /// Fails if the pupil's present school keeps its marks here.
    init?(of child: ChildRecord, _ visit: Visit, in tx: borrowing Transaction) throws {
        guard let present = try OutsideMarks.school(child.schoolID, visit, in: tx) else { return nil }
        let all: [ClassStay] = try Directory.stays(ofPupils: [child.id], in: tx).filter { !$0.isComing }
        let outside: Set<UUID> = try OutsideMarks.schools(among: Set(all.map(\.schoolID)), visit, in: tx)
        self.present = present
        stays = all.filter { !outside.contains($0.schoolID) }
    }

    func hasMarks(in period: StudyPeriods.Period) -> Bool {
        stays.contains { ($0.from ?? period.lastDay) <= period.lastDay && period.firstDay <= ($0.until ?? period.firstDay) }
    }
}
