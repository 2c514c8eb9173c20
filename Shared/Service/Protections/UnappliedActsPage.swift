import Directory
import Foundation
import Kernel
public import Messaging
public import Postgres
public import Web

/// The protective acts that a restore could not apply, which the reader repeats by hand and ticks off.
struct UnappliedActsPage: Page {
    struct Line: Encodable, Sendable {
        let id: String
        /// Whom the act is about; empty if it is about no person.
        let names: String
        let time: String
        let advice: String
    }

    static let template: String = "unapplied-acts"
    let title: String
    let section: String = ""
    /// Where a line is ticked off.
    let address: String
    let lines: [Line]
    let nothing: StateBlock

    init(for visit: Visit, _ book: ProtectionBook, _ database: Database) async throws {
        title = visit.tr("Repeat after the restore")
        address = visit.path
        nothing = .empty(visit.tr("Nothing to repeat"), visit.tr("No ban or restriction is waiting to be entered again."))
        lines = try await database.read { tx -> [Line] in
            var lines: [Line] = []
            for act in try book.unapplied(for: visit.viewer, at: visit.now, in: tx) {
                guard let school: UUID = act.schoolID, let protection: Protection = book.protection(of: act.kind) else { continue }
                let format: Format = Format(visit.language, zone: try Directory.zone(of: school, in: tx))
                lines.append(
                    Line(
                        id: act.id.text, names: act.names ?? "", time: format.moment(act.at, now: visit.now),
                        advice: try protection.advice(act, visit)))
            }
            return lines
        }
    }
}

extension ProtectionBook {
    /// Adds the page `/SERVICE/protections`, which lists the acts that could not be applied, and its form.
    public func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let path: String = book.prefix + "/protections"
        let input: Input<UUID> = Input.identifier("act")
        book.page(path, .seeOneself, about: .oneself) { try await UnappliedActsPage(for: $0, self, database) }
        book.post(path, .seeOneself, about: .oneself, inputs: input) { visit in
            guard let id: UUID = try await visit.formReader()[input] else { throw Problem.badRequest }
            try await database.transaction { tx in
                guard try unapplied(for: visit.viewer, at: visit.now, in: tx).contains(where: { $0.id == id }) else { return }
                try tx.execute("update protective_act set state = 'checked', names = null where id = \(id)")
                try announceReaders(in: tx, outbox)
            }
            return .seeOther(path)
        }
    }

    /// Returns the acts that could not be applied, that nobody has ticked off, and that the viewer may see at their schools.
    func unapplied(for viewer: Viewer, at now: Date, in tx: borrowing Transaction) throws -> [ProtectiveAct] {
        let failed: [ProtectiveAct] = try tx.records(
            """
            select \(ProtectiveAct.columns) from protective_act
            where state = 'failed'
                and school_id = any(array(select held.school_id from \(Directory.rolesHeld) held where held.person_id = \(viewer.personID)))
            order by at, id
            """, as: ProtectiveAct.self)
        guard !failed.isEmpty else { return [] }
        let readers: [String: Permission] = readers
        var shown: [ProtectiveAct] = []
        var powers: [UUID: Powers] = [:]
        for act in failed {
            guard let school: UUID = act.schoolID, let reader: Permission = readers[act.kind] else { continue }
            if powers[school] == nil {
                let today: Day = try Directory.zone(of: school, in: tx).day(of: now)
                powers[school] = try Directory.powers(of: viewer, about: [], at: now, on: today, in: tx)
            }
            if powers[school]?.may(reader, at: school) == true { shown.append(act) }
        }
        return shown
    }
}
