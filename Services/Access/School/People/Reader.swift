import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Somebody who may hold a card or a book of a school: a pupil, also one who has left, or one of the staff.
struct Reader: Sendable, Equatable {
    let id: UUID
    let name: PersonName?
    /// His label among his classmates, or else among the readers that he was read with.
    let listedName: String?
    let className: ClassName?
    let isPupil: Bool
    let accent: Accent?
    let hasLeft: Bool
    /// Whether he is a pupil who has left, and this school was his last.
    let isLeaver: Bool
    /// Whether he only finishes his day at this school, so that its staff open his own pages no more.
    var isFinishingDay: Bool = false

    init(_ child: ChildRecord, at school: UUID) {
        id = child.id
        name = child.name
        listedName = child.name?.listed(with: child.distinction)
        className = child.className
        isPupil = true
        accent = child.accent
        hasLeft = child.hasLeft || child.schoolID != school
        isLeaver = child.hasLeft && child.schoolID == school
    }

    init(_ person: PersonRecord, hasLeft: Bool) {
        id = person.id
        name = person.name
        listedName = person.listedName
        className = nil
        isPupil = false
        accent = nil
        self.hasLeft = hasLeft
        isLeaver = false
    }

    /// These people, by identifier, wherever they are now.
    ///
    /// - Parameter day: for the gate and the wardrobe, where a pupil who began this day at the school has not left it yet.
    static func these(_ ids: [UUID], at school: UUID, on day: Day? = nil, in tx: borrowing Transaction) throws -> [UUID: Reader] {
        let records = try Directory.children(ids, in: tx)
        let classes = Set(records.filter { $0.schoolID == school && !$0.hasLeft }.compactMap(\.classID))
        let namesakes = try Directory.pupils(ofClasses: Array(classes), in: tx).values.joined()
            .filter { $0.distinction != nil }
        let children = records.map { child in Reader(namesakes.first { $0.id == child.id } ?? child, at: school) }
        let others = Array(Set(ids).subtracting(children.map(\.id)))
        let roles = try Directory.roles(of: Set(others), in: tx)
        let staff = try Directory.people(others, in: tx).values.map { person in
            Reader(person, hasLeft: !(roles[person.id] ?? []).contains { $0.schoolID == school })
        }
        let gone = children.filter(\.hasLeft).map(\.id)
        var finishing: [Reader] = []
        if let day { finishing = try Directory.attending(school, among: gone, on: day, in: tx).map { Reader($0, at: school) } }
        for index in finishing.indices { finishing[index].isFinishingDay = true }
        return Dictionary((finishing + children + staff).map { ($0.id, $0) }, uniquingKeysWith: { first, _ in first })
    }

    /// Whether somebody works at a school, or learns or has learned there.
    static func isOrWas(_ id: UUID, at school: UUID, in tx: borrowing Transaction) throws -> Bool {
        guard let child = try Directory.child(id, in: tx) else {
            return try Directory.roles(of: id, in: tx).contains { $0.schoolID == school }
        }
        return try child.schoolID == school || Directory.pastClasses(of: id, in: tx).contains { $0.schoolID == school }
    }
}
