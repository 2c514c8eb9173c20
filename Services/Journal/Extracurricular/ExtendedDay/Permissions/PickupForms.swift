import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Handles the forms by which a legal guardian says who collects his child, and whether the child leaves alone.
struct PickupForms {
    struct CollectorInputs: Inputs {
        let name: Input<String> = Input.line("name", .tr("Surname, name and patronymic"), maximumLength: 100)
        let relation: Input<String> = Input.line(
            "relation", .tr("Relation to the child"), maximumLength: 40, hint: .tr("For example: grandmother, nanny, elder brother."))
        let phone: Input<String> = PickupForms.phone("phone", .tr("This person's telephone"))
    }

    static let collector: CollectorInputs = CollectorInputs()
    static let aloneFrom: Input<TimeOfDay> = Input.time("from", .tr("May leave alone from"))
    static let ownPhone: Input<String?> = phone("own-phone", .tr("Your telephone for the group's teacher")).optional
    static let permission: Input<UUID> = Input.identifier("permission")
    /// More people would not fit the teacher's screen.
    private static let mostCollectors: Int = 8

    let database: Database
    let outbox: Outbox

    private static func phone(_ name: String, _ label: Phrase) -> Input<String> {
        Input<String>.line(name, label, maximumLength: 40).assisted(type: "tel").converted(
            .tr("Write a number like +7 916 123-45-67."), read: { PhoneNumber($0)?.text }, written: { PhoneNumber.spaced($0) })
    }

    /// Naming the same person again corrects his relation or telephone.
    func addCollector(_ visit: Visit) async throws -> Answer {
        let (name, relation, phone) = try await visit.formReader().read(Self.collector.name, Self.collector.relation, Self.collector.phone)
        return try await change(visit, to: .collector(name: name, relation: relation, phone: phone)) { standing in
            let own: [PickupPermission] = standing.filter { $0.giver == visit.viewer.personID && $0.content.collector != nil }
            let same: [PickupPermission] = own.filter { Self.foldedName(in: $0) == name.folded }
            guard own.count - same.count < Self.mostCollectors else {
                throw FieldErrors([Self.collector.name.name: visit.tr("The list is full: take somebody off it first.")])
            }
            return same
        }
    }

    /// The guardian who spoke last decides.
    func allowAlone(_ visit: Visit) async throws -> Answer {
        let from: TimeOfDay = try await visit.formReader().read(Self.aloneFrom)
        return try await change(visit, to: .alone(from: from)) { $0.filter { $0.content.aloneFrom != nil } }
    }

    func setOwnPhone(_ visit: Visit) async throws -> Answer {
        let phone: String? = try await visit.formReader().read(Self.ownPhone)
        return try await change(visit, to: phone.map { .ownPhone($0) }) { standing in
            standing.filter { $0.giver == visit.viewer.personID && $0.content.ownPhone != nil }
        }
    }

    /// Either guardian may withdraw what the other gave, except the other's own number.
    func withdraw(_ visit: Visit) async throws -> Answer {
        let id: UUID = try await visit.formReader().read(Self.permission)
        return try await change(visit, to: nil) { $0.filter { $0.id == id && $0.content.ownPhone == nil } }
    }

    private static func foldedName(in permission: PickupPermission) -> String? {
        if case .collector(let name, _, _) = permission.content { name.folded } else { nil }
    }

    /// Ends the permissions that `ending` picks, and gives a new one in their place. A repeated form changes nothing.
    private func change(
        _ visit: Visit, to content: PickupPermission.Content?, ending: @escaping @Sendable ([PickupPermission]) throws -> [PickupPermission]
    ) async throws -> Answer {
        let child: UUID = try visit.uuid("child")
        let guardian: UUID = visit.viewer.personID
        try await database.transaction { [outbox] tx in
            guard let record = try Directory.child(child, in: tx) else { throw Problem.notFound }
            try tx.execute("select pg_advisory_xact_lock(hashtext('pickup_permission'), hashtext(\(child.text)))")
            let list: PickupList = try PickupList.of([child], at: record.schoolID, on: visit.today, in: tx)[child] ?? PickupList()
            guard !list.restricted.contains(where: { $0.id == guardian }) else {
                throw FieldErrors(Self.permission, visit.tr("Nothing was changed."))
            }
            if case .collector(let name, _, _)? = content, list.bars(name) {
                throw FieldErrors(Self.collector.name, visit.tr("This parent may not take the child. Ask the school's office."))
            }
            let old: [PickupPermission] = try ending(
                PickupPermission.rows("person_id = \(child) and school_id = \(record.schoolID) and withdrawn_at is null", in: tx))
            guard !old.contains(where: { $0.content == content && $0.giver == guardian }) else { return }
            for var permission in old {
                permission.withdrawnAt = visit.now
                permission.withdrawnBy = content == nil ? guardian : nil
                try permission.save(in: tx, outbox)
            }
            guard let content else { return }
            try PickupPermission(
                id: .v7(at: visit.now), child: child, school: record.schoolID, content: content, giver: guardian, givenAt: visit.now
            ).save(in: tx, outbox)
        }
        return .seeOther(Routes.address("/journal/children/{child}/pickup", child, query: ["saved": 1]))
    }
}
