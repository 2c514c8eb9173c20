import Directory
import Foundation
import Kernel
import Postgres

/// Tells which of some pupils learn nowhere on a day, so that their families are not reminded of what comes then.
struct Departures: Sendable {
    private let stays: [UUID: [ClassStay]]

    init(of pupils: [UUID], in tx: borrowing Transaction) throws {
        stays = Dictionary(grouping: try Directory.stays(ofPupils: pupils, includingComing: true, in: tx), by: \.personID)
    }

    /// Whether all of a pupil's stays end before a day. A pupil of whom no stay is known has not left.
    func hasLeft(_ pupil: UUID, by day: Day) -> Bool { stays[pupil]?.allSatisfy { $0.until ?? day < day } ?? false }
}
