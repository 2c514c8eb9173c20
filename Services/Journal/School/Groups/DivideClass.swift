import Directory
import Events
import Foundation
import Kernel
import Postgres

/// How the pupils are initially distributed among the groups when a class is divided.
package enum FirstDeal: String, Sendable, CaseIterable {
    /// In equal parts, by surname.
    case bySurname
    case byGender
    /// Everybody is placed by hand.
    case nobody
}

/// Divides a class, or several together, for one subject (LS-3, LS-5).
package struct DivideClass {
    let school: UUID
    let classes: [UUID]
    let subject: String
    /// What the groups are called, in their order.
    let titles: [String]
    let deal: FirstDeal
    let from: Day

    package init(school: UUID, classes: [UUID], subject: String, titles: [String], deal: FirstDeal, from: Day) {
        self.school = school
        self.classes = classes
        self.subject = subject
        self.titles = titles
        self.deal = deal
        self.from = from
    }

    package enum Refused: Error, Equatable {
        /// One of the classes is divided for this subject already.
        case alreadyDivided
    }

    package func run(in transaction: borrowing Transaction) throws {
        let known = try StudyGroups.dividing(classes, in: transaction)
        guard !known.contains(where: { $0.subject == subject }) else { throw Refused.alreadyDivided }
        let groups = titles.map { _ in UUID.v7() }
        for (id, title) in zip(groups, titles) {
            _ = try StudyGroups.found(id, .subgroup, title, subject, classes: classes, school: school, in: transaction)
        }
        let places = try dealt(in: transaction)
        let moves = try Directory.lastMoves(of: places.map(\.person), in: transaction)
        for (person, index) in places {
            _ = try GroupPeople.join(person, groups[index], from: max(from, moves[person] ?? from), in: transaction)
        }
        try GroupStates.changed(Set(groups), in: transaction)
    }

    /// Each pupil with the index of the group that he is dealt to.
    private func dealt(in transaction: borrowing Transaction) throws -> [(person: UUID, groupIndex: Int)] {
        guard deal != .nobody else { return [] }
        let pupils = try classes.flatMap { try Directory.pupils(of: $0, in: transaction) }
            .sorted { (NameOrder($0.name), $0.accountNumber) < (NameOrder($1.name), $1.accountNumber) }
        if deal == .byGender {
            return pupils.compactMap { pupil in pupil.gender.map { (pupil.id, $0 == .male ? 0 : 1) } }
        }
        return pupils.enumerated().map { ($1.id, $0 * titles.count / pupils.count) }
    }
}
