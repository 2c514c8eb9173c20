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
        /// Whether the operator has left the act out, perhaps as a mistake that the restore was to undo.
        let isLeftOut: Bool
    }

    static let template: String = "unapplied-acts"
    let title: String
    let section: String = ""
    /// Where a line is ticked off.
    let address: String
    let lines: [Line]
    let ticked: [Line]
    let nothing: StateBlock

    init(for visit: Visit, _ book: ProtectionBook, _ database: Database) async throws {
        title = visit.tr("Repeat after the restore")
        address = visit.path
        nothing = .empty(
            visit.tr("No lines for you"), visit.tr("Only the nurse sees lost allergies, and only the office sees lost bans and limits."))
        let all: [(line: Line, isTicked: Bool)] = try await database.read { tx -> [(line: Line, isTicked: Bool)] in
            var all: [(line: Line, isTicked: Bool)] = []
            for (act, isLeftOut, isTicked) in try book.listed(for: visit.viewer, at: visit.now, in: tx) {
                guard let school: UUID = act.schoolID, let protection: Protection = book.protection(of: act.kind) else { continue }
                let format: Format = Format(visit.language, zone: try Directory.zone(of: school, in: tx))
                let line: Line = Line(
                    id: act.id.text, names: act.names ?? "", time: format.moment(act.at, now: visit.now),
                    advice: try protection.advice(act, visit), isLeftOut: isLeftOut)
                all.append((line, isTicked))
            }
            return all
        }
        lines = all.filter { !$0.isTicked }.map(\.line)
        ticked = all.filter(\.isTicked).map(\.line)
    }
}

extension ProtectionBook {
    typealias Listed = (act: ProtectiveAct, isLeftOut: Bool, isTicked: Bool)

    /// Adds the page `/SERVICE/protections`, which lists the acts that were not applied, and its form.
    public func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let path: String = book.prefix + "/protections"
        let input: Input<UUID> = Input.identifier("act")
        let reopen: Input<String> = Input.raw("reopen", isTrimmed: true)
        book.page(path, .seeOneself, about: .oneself) { try await UnappliedActsPage(for: $0, self, database) }
        book.post(path, .seeOneself, about: .oneself, inputs: input.and(reopen.conditional)) { visit in
            let form: FormReader = try await visit.formReader()
            guard let id: UUID = form[input] else { throw Problem.badRequest }
            let isTicked: Bool = form[reopen] != "yes"
            try await database.transaction { tx in
                guard try listed(for: visit.viewer, at: visit.now, in: tx).contains(where: { $0.act.id == id }) else { return }
                try tx.execute(
                    """
                    update protective_act set state = \(isTicked ? "checked" : "failed"), ticked = \(isTicked)
                    where id = \(id) and state <> 'applied'
                    """)
                try announceReaders(in: tx, outbox)
            }
            return .seeOther(path)
        }
    }

    /// Returns the acts that were not applied, ticked off or not, that the viewer may see at their schools.
    func listed(for viewer: Viewer, at now: Date, in tx: borrowing Transaction) throws -> [Listed] {
        let stored: [Listed] = try tx.records(
            """
            select \(ProtectiveAct.columns), left_out, ticked from protective_act_named
            where (state = 'failed' or ticked)
                and school_id = any(array(select held.school_id from \(Directory.rolesHeld) held where held.person_id = \(viewer.personID)))
            order by at, id
            """
        ) { row in (act: try ProtectiveAct(row: row), isLeftOut: try row["left_out"], isTicked: try row["ticked"]) }
        let readers: [String: Permission] = readers
        var shown: [Listed] = []
        var powers: [UUID: Powers] = [:]
        for one in stored {
            guard let school: UUID = one.act.schoolID, let reader: Permission = readers[one.act.kind] else { continue }
            if powers[school] == nil {
                let today: Day = try Directory.zone(of: school, in: tx).day(of: now)
                powers[school] = try Directory.powers(of: viewer, about: [], at: now, on: today, in: tx)
            }
            if powers[school]?.may(reader, at: school) == true { shown.append(one) }
        }
        return shown
    }
}
