import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The points of some pupils' confirmed achievements, each by its school's table of its year. Sums are computed, never stored.
struct Rating: Sendable {
    /// Of every school in which something was achieved, and of the one that was asked for.
    let sections: [AchievementSection]
    let achievements: [UUID: [Achievement]]

    /// In a smaller class an average would tell of one pupil what is his alone.
    static let fewestForAverage = 5

    init(of people: [UUID], school: UUID, in transaction: borrowing Transaction) throws {
        let all = try Achievement.of(people, in: transaction)
        achievements = Dictionary(grouping: all, by: \.personID)
        sections = try AchievementSection.of(Set(all.map(\.schoolID)).union([school]), in: transaction)
    }

    func section(of achievement: Achievement) -> AchievementSection? { sections.first { $0.id == achievement.sectionID } }

    func points(of person: UUID) -> Int {
        (achievements[person] ?? []).reduce(0) { sum, one in sum + (section(of: one).map { one.points(in: $0) } ?? 0) }
    }

    /// The mean of these pupils in tenths; nil where they are too few to be hidden in it.
    func average(of pupils: [UUID]) -> Int? {
        guard pupils.count >= Self.fewestForAverage else { return nil }
        return Self.tenths(pupils.reduce(0) { $0 + points(of: $1) }, by: pupils.count)
    }

    /// Rounded half up.
    static func tenths(_ points: Int, by count: Int) -> Int { count == 0 ? 0 : (points * 20 + count) / (2 * count) }
}

extension Visit {
    /// `12 баллов`.
    func points(_ count: Int) -> String { trn(count, "%d point", "%d points") }
}
