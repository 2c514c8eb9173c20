import Directory
import Foundation
import Kernel
import Postgres

/// Tells for how long a pupil has been in some classes or in a school without a break.
struct UnbrokenStays: Sendable {
    let pupil: ChildRecord
    /// The stays that have begun, oldest first. The present one has no end, whatever is ordered for later days.
    private let begun: [ClassStay]
    private let coming: [ClassStay]

    /// Reads the stays of these pupils; unknown pupils are left out.
    static func of(_ pupils: [UUID], in tx: borrowing Transaction) throws -> [UUID: UnbrokenStays] {
        guard !pupils.isEmpty else { return [:] }
        let begun: [UUID: [ClassStay]] = Dictionary(grouping: try Directory.stays(ofPupils: pupils, in: tx), by: \.personID)
        let coming: [UUID: [ClassStay]] = Dictionary(
            grouping: try Directory.stays(ofPupils: pupils, includingComing: true, in: tx).filter(\.isComing), by: \.personID)
        return try Directory.children(Array(Set(pupils)), in: tx).reduce(into: [:]) { found, pupil in
            found[pupil.id] = UnbrokenStays(pupil: pupil, begun: begun[pupil.id] ?? [], coming: coming[pupil.id] ?? [])
        }
    }

    /// Whether the pupil has left and no day of his is known, as after a cancelled admission.
    var isWithoutPast: Bool { pupil.hasLeft && begun.isEmpty }

    /// The first day of the pupil's first stay. Nothing is known about the days before it.
    var firstDay: Day? { begun.first?.from }

    /// The first day after the last stay that has ended.
    var lastMove: Day? { begun.compactMap(\.until).max().map { $0 + 1 } }

    /// Returns the stretches that have begun, oldest first.
    ///
    /// - Parameters:
    ///   - school: nil for any school.
    ///   - classes: empty for any class.
    func stretches(at school: UUID?, in classes: [UUID] = []) -> [DayRange] {
        var days: [DayRange] = Self.days(of: begun, at: school, in: classes)
        // A pupil without a class has no stay, and still belongs to his school.
        if !pupil.hasLeft, pupil.classID == nil, classes.isEmpty, pupil.schoolID == school ?? pupil.schoolID {
            days.append(DayRange(from: lastMove, until: nil))
        }
        return DayRangeSet(days).ranges
    }

    /// Returns the days from which an order for a later day, or a scheduled change of year, brings the pupil there.
    func comingStretch(at school: UUID?, in classes: [UUID]) -> DayRange? {
        Self.days(of: coming, at: school, in: classes).first.map { DayRange(from: $0.from, until: nil) }
    }

    private static func days(of stays: [ClassStay], at school: UUID?, in classes: [UUID]) -> [DayRange] {
        stays.filter { $0.schoolID == school ?? $0.schoolID && (classes.isEmpty || classes.contains($0.classID)) }
            .map(\.days)
    }
}
