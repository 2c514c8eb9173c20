import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A poll as one user may know it.
struct PollReading: Sendable {
    let poll: Poll
    let question: Question
    let zone: SchoolZone
    let isOpen: Bool
    /// Nil while the user may not see them.
    let totals: Poll.Totals?
    /// How many have answered.
    let count: Int
    /// The user's children for whom he may answer.
    let own: [ChildRecord]
    /// The children for whom it is answered; of an anonymous poll, only the user's own.
    let answered: Set<UUID>
    /// A named poll's answers, by child.
    let answers: [UUID: [Int]]
    /// For whoever holds the poll: the children whom it asks about today, and those with a named answer.
    let pupils: [ChildRecord]
    let unreached: UnreachedPupils

    init(_ found: AnnouncementPage.Found, for visit: Visit, in tx: borrowing Transaction) throws {
        let announcement: Announcement = found.announcement
        guard let question = announcement.question, let poll = try Poll.one(announcement.id, in: tx) else {
            throw Problem.notFound
        }
        self.poll = poll
        self.question = question
        zone = try Directory.zone(of: announcement.schoolID, in: tx)
        isOpen = question.isOpen(at: visit.now) && !announcement.isWithdrawn && !poll.isSealed
        own = try AskedFamily(of: visit.viewer, at: visit.now, in: tx).children.filter(announcement.asks(about:))
        let named: [PollAnswer] = try poll.isAnonymous ? [] : PollAnswer.all(to: poll.id, in: tx)
        answers = Dictionary(named.map { ($0.childID, $0.chosen) }) { $1 }
        answered = try poll.isAnonymous ? Question.answered(poll.id, in: tx).intersection(own.map(\.id)) : Set(named.map(\.childID))
        if poll.isAnonymous {
            count = poll.anonymous.answers
            totals = !isOpen && count >= Poll.fewestAnswers ? poll.anonymous : nil
        } else {
            let byOption: [Int] = poll.options.indices.map { place in named.count { $0.chosen.contains(place) } }
            count = named.count
            totals = found.isOwn || !isOpen ? Poll.Totals(answers: named.count, byOption: byOption) : nil
        }
        let asked: [ChildRecord] = try found.isOwn ? announcement.children(on: zone.day(of: visit.now), in: tx) : []
        let gone: Set<UUID> = found.isOwn ? Set(named.map(\.childID)).subtracting(asked.map(\.id)) : []
        pupils = try asked + Directory.childrenBySurname(gone.sorted(), in: tx)
        unreached = try UnreachedPupils(of: found.isOwn ? question : nil, at: visit.now, in: tx)
    }

    /// Those of `pupils` for whom nobody has answered; nobody in an anonymous poll.
    var silent: [ChildRecord] { poll.isAnonymous ? [] : pupils.filter { !answered.contains($0.id) } }

    /// How many answers there can be. It does not show whether a pupil who has left had answered anonymously.
    var expected: Int { max(count, pupils.count) }
}
