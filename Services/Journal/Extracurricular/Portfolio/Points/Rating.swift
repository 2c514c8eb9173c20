import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Computes pupils' points from their confirmed achievements, each by its school's table for its year.
/// Sums are never stored.
struct Rating: Sendable {
    /// The sections of the given school and of every school where these pupils have an achievement.
    let sections: [AchievementSection]
    let achievements: [UUID: [Achievement]]

    /// The smallest class whose average is shown; a smaller one would reveal a single pupil's points.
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

    /// Returns the pupils' mean points in tenths; nil when they are too few to hide a single pupil's points.
    func average(of pupils: [UUID]) -> Int? {
        guard pupils.count >= Self.fewestForAverage else { return nil }
        return Self.tenths(pupils.reduce(0) { $0 + points(of: $1) }, by: pupils.count)
    }

    /// Returns `points / count` in tenths, rounded half up; zero when `count` is zero.
    static func tenths(_ points: Int, by count: Int) -> Int { count == 0 ? 0 : (points * 20 + count) / (2 * count) }
}

extension Visit {
    /// Returns a localized number of points: `12 баллов`.
    func points(_ count: Int) -> String { trn(count, "%d point", "%d points") }
}
