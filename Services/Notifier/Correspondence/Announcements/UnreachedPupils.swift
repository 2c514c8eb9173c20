import Directory
import Foundation
import Kernel
import Postgres

/// The pupils to none of whose parents the latest reminder of a question could be sent by e-mail, push or gateway.
struct UnreachedPupils: Sendable {
    private let children: Set<UUID>

    /// Reads them; there are none before a reminder or after the deadline.
    init(of question: Question?, at now: Date, in tx: borrowing Transaction) throws {
        guard let question, question.remindedAt != nil, question.isOpen(at: now) else {
            children = []
            return
        }
        children = Set(try tx.rows("select child_id from question_unreached where announcement_id = \(question.id)", as: UUID.self))
    }

    /// Stores which of the children that a reminder is about have no reachable parent, in place of the previous reminder's.
    static func record(
        among children: [UUID], of announcement: Announcement, on day: Day, gateway: Gateway?, in tx: borrowing Transaction
    ) throws {
        let ties: [(parent: UUID, child: UUID)] = try Question.answerersWithChildren(children, on: day, in: tx)
        let parents: [UUID] = ties.map(\.parent).withoutRepeats
        let choices: AlertChoices = try AlertChoices(of: parents, in: tx)
        let consents: LetterConsents = try LetterConsents(of: parents, in: tx)
        var reached: Set<UUID> = []
        let textsGo: Bool = try gateway?.carries(.announcements, of: announcement.schoolID, in: tx) ?? false
        for channel in AlertChannel.sending where channel != .gateway || textsGo {
            let willing: [UUID] = parents.filter {
                !consents.stop(lettersTo: $0) && choices.isOn(.announcements, by: channel, for: $0, about: $0)
            }
            let reach: AlertChannel.Reach = try channel.reach(willing, in: tx)
            reached.formUnion(willing.filter { reach.gets($0, from: announcement.schoolID) })
        }
        let unreached: [UUID] = Set(children).subtracting(ties.filter { reached.contains($0.parent) }.map(\.child)).sorted()
        try tx.execute("delete from question_unreached where announcement_id = \(announcement.id)")
        try tx.execute(
            "insert into question_unreached (announcement_id, child_id) select \(announcement.id)::uuid, unnest(\(unreached)::uuid[])")
    }

    /// Returns the names of the unreached among these pupils, with their classes if there are several; nil for nobody.
    func names(among pupils: [ChildRecord]) -> String? {
        pupils.names(of: pupils.filter { children.contains($0.id) })
    }
}

extension [ChildRecord] {
    /// Returns the names of some of these pupils, with their classes if these belong to several; nil for nobody.
    func names(of children: [ChildRecord]) -> String? {
        let hasSeveral: Bool = Set(map(\.classID)).count > 1
        let all: [String] = children.map { child in
            [child.listedName, hasSeveral ? child.className?.text : nil].compactMap(\.self).joined(separator: ", ")
        }
        return all.isEmpty ? nil : all.joined(separator: "; ")
    }
}
