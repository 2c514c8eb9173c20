import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A pupil's passages of today and his cards: a fragment of his page for staff. Each part has its own permission.
struct PupilAtEntrance: Page {
    struct OwnCard: Encodable, Sendable, Equatable {
        let text: String
        let state: Tag?
    }

    static let template: String = "attendance/overview"
    let title: String
    let section: String = ""
    /// Today's entries and exits, oldest first.
    private(set) var passages: [ChildToday.Pass] = []
    /// Why there are none, or since when the turnstiles' data are missing.
    private(set) var note: String? = nil
    /// The address of his other days.
    private(set) var attendance: String? = nil
    /// The cards that he has not given back.
    private(set) var cards: [OwnCard] = []
    /// Whether the reader keeps cards, and the pupil has none.
    private(set) var lacksCard: Bool = false
    /// Whether the reader may see nothing of this.
    let isHidden: Bool

    init(for visit: Visit, in tx: borrowing Transaction) throws {
        let id: UUID = try visit.uuid("child")
        let powers: Powers = try Directory.powers(of: visit.viewer, about: [id], at: visit.now, on: visit.today, in: tx)
        guard let child = try Directory.child(id, in: tx), let school = try Directory.school(child.schoolID, in: tx) else {
            throw Problem.notFound
        }
        let hasGates: Bool = school.has(module: "entrance")
        let seesAll: Bool = hasGates && powers.may(.seeAttendance, id)
        let seesPassages: Bool = seesAll || (hasGates && powers.may(.seeWhoIsInside, id))
        let keepsCards: Bool = powers.may(.manageCards, id) && (hasGates || school.has(module: "canteen"))
        title = !keepsCards ? visit.tr("Entries and exits today") : seesPassages ? visit.tr("Entrance and card") : visit.tr("Cards")
        isHidden = !seesPassages && !keepsCards
        if seesPassages {
            // A guard knows the gates of his own school, and not those of the pupil's clubs.
            let passed: [Passage] = try Passage.of([id], from: visit.today, to: visit.today, in: tx)
                .filter { seesAll || $0.schoolID == school.id }
            let unseen: [ChildRecord] = passed.isEmpty ? [child] : []
            let days: [UUID: [Day: LearningDay]] = try AttendanceMonth.learningDays(of: seesAll ? unseen : [], among: [visit.today], in: tx)
            let hasGate: Bool = try ChildToday.withoutGate(among: unseen, in: tx).isEmpty
            let gap: Date? = try GateGaps.of([child], at: visit.now, in: tx)[id]
            let today: ChildToday = ChildToday(child, passed, days[id]?[visit.today], hasGate: hasGate, gap: gap, for: visit)
            passages = today.passages.reversed()
            note = passed.isEmpty || gap != nil ? today.state : nil
            attendance = seesAll ? Routes.address("/access/children/{child}/attendance", id) : nil
        }
        if keepsCards {
            let open: [Card] = try Card.open(of: [id], in: tx)[id] ?? []
            cards = open.map { OwnCard(text: "\($0.written ?? $0.number.text), \(visit.tr($0.kind.english))", state: $0.tag(visit)) }
            lacksCard = open.isEmpty
        }
    }
}
