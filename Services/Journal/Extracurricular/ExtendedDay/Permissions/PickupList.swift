import Directory
import Foundation
import Kernel
import Postgres

/// Who may collect a child from a school on a day, and from when he may leave alone.
///
/// Nothing is deleted when a guardian loses his rights or may not take the child: he and what he gave are left out on reading.
struct PickupList: Sendable {
    struct Collector: Sendable {
        /// The guardian himself, or the permission that names the collector.
        let id: UUID
        let name: String
        /// Nil for a legal guardian.
        let relation: String?
        let phone: String?

        var text: String { relation.map { "\(name) (\($0))" } ?? name }
    }

    var guardians: [PersonRecord] = []
    /// The parents who keep their other rights, but may not take the child from school.
    var restricted: [PersonRecord] = []
    /// The oldest first.
    var permissions: [PickupPermission] = []

    var alone: PickupPermission? { permissions.last { $0.content.aloneFrom != nil } }

    func letsLeaveAlone(at time: TimeOfDay) -> Bool { alone?.content.aloneFrom.map { $0 <= time } ?? false }

    func phone(of guardian: UUID) -> String? { permissions.filter { $0.giver == guardian }.compactMap(\.content.ownPhone).last }

    /// Whether a typed name is that of a restricted parent, whom no permission of the other parent lets in.
    ///
    /// The words may stand in any order, and those beside the surname may be initials.
    func bars(_ name: String) -> Bool {
        func words(_ text: String) -> [Substring] { text.folded.split { !$0.isLetter } }
        let typed: [Substring] = words(name)
        return restricted.contains { parent in
            let surname: [Substring] = words(parent.name.surname)
            let own: [Substring] = words(parent.name.full).filter { !surname.contains($0) }
            let rest: [Substring] = typed.filter { !surname.contains($0) }
            guard rest.count < typed.count else { return own.count > 1 && rest == own }
            return !rest.isEmpty && zip(rest, own).allSatisfy { $0 == $1 || $0 == $1.prefix(1) }
        }
    }

    /// The guardians, then the people whom they named. Somebody whom both have named stands once.
    var collectors: [Collector] {
        var all: [Collector] = guardians.map { Collector(id: $0.id, name: $0.name.full, relation: nil, phone: phone(of: $0.id)) }
        for permission in permissions {
            guard case .collector(let name, let relation, let phone) = permission.content, !bars(name),
                !all.contains(where: { $0.name.folded == name.folded && $0.phone == phone })
            else { continue }
            all.append(Collector(id: permission.id, name: name, relation: relation, phone: phone))
        }
        return all
    }

    /// Reads the lists as they are at the end of a day, or now if that day is today.
    static func of(_ children: [UUID], at school: UUID, on day: Day, in tx: borrowing Transaction) throws -> [UUID: PickupList] {
        guard !children.isEmpty else { return [:] }
        let pairs: [(UUID, UUID)] = try tx.rows(
            """
            select guardian_id, child_id from \(Directory.representatives) r
            where guardian_id = any(\(try Directory.everybodyLetIn(to: children, in: tx))) and child_id = any(\(children))
                and \(Directory.giverMayRelease("r.guardian_id", about: "r.child_id", on: "\(day)::date"))
            order by guardian_id
            """, as: UUID.self, UUID.self)
        let people: [UUID: PersonRecord] = try Directory.people(pairs.map(\.0), in: tx)
        var lists: [UUID: PickupList] = [:]
        for (guardian, child) in pairs {
            if let person = people[guardian] { lists[child, default: PickupList()].guardians.append(person) }
        }
        for (child, parents) in try Directory.restrictedParents(of: children, on: day, in: tx) {
            lists[child, default: PickupList()].restricted = parents
        }
        let night: Date = try Directory.zone(of: school, in: tx).start(of: day + 1)
        let holding: [PickupPermission] = try PickupPermission.rows(
            """
            person_id = any(\(children)) and school_id = \(school) and given_at < \(night)
                and (withdrawn_at is null or withdrawn_at >= \(night))
                and \(Directory.giverMayRelease("p.given_by", about: "p.person_id", on: "\(day)::date"))
            order by given_at, id
            """, in: tx)
        for permission in holding { lists[permission.child, default: PickupList()].permissions.append(permission) }
        return lists
    }
}
