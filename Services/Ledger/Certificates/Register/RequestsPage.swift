import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The families' requests and conflicting numbers that a school with its own register must decide; no names (D-05).
struct RequestsPage: Page {
    struct Row: Encodable, Sendable {
        let accountNumber: String
        let pupilCode: String
        /// The certificate's state, the request and the disagreement, a sentence each.
        let notes: [String]
        let fields: [Field]
        /// The field for the reason to decline; only where a request is pending.
        let reason: Field?
        let canActivate: Bool
        let canSettle: Bool
    }

    static let template = "certificate/requests"
    let title: String
    let section = "subsidies"
    let name: String
    let keptElsewhere: String?
    let saved: String?
    /// A form error that has no field on the page to be shown beside.
    let refusal: String?
    let address: String
    let search: Field
    let rows: [Row]
    /// A note on how many pending cases are not shown.
    let more: String?
}

extension RequestsPage {
    static let search = Input.line("q", .tr("Account number or pupil code"), maximumLength: 40).optional
    private static let mostShown = 20

    /// The SQL condition on `certificate_account a` that the register keeper has something to decide.
    private static let waits: SQL = """
        not a.is_erased and (a.requested_number is not null
            or exists (select from certificate_claim c where c.person_id = a.person_id and c.is_open and c.number <> a.number)
            or exists (select from certificate_account o where o.number = a.number and o.person_id <> a.person_id and not o.is_erased))
        """

    /// An SQL condition that finds by indexes all certificates `a` that may be of these schools' pupils.
    ///
    /// A certificate learns its school when it is published; until then it has none, or is marked by `PublishCertificates.follow`.
    private static func mayBe(at schools: [UUID]) -> SQL {
        "(a.school_id = any(\(schools)) or a.school_id is null or a.tell_at = 'epoch')"
    }

    private struct Waiting: Sendable {
        let accountNumber: String
        let pupilCode: String
        let lastDay: Day?
        let certificate: CertificateAccountChanged
    }

    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let school = try visit.uuid("school")
        let form = try await FormRenderer(for: visit, errors: errors)
        // A refused form shows its child alone.
        let typed: String? = form.reader?[RequestsForm.inputs.account] ?? visit.query(Self.search)
        let read = try await database.read { tx in
            let record = try Directory.school(school, in: tx)
            let keeper = try KeptElsewhere(record, in: tx)
            let found = try keeper == nil ? Self.waiting(at: school, typed: typed, at: visit.now, in: tx) : (rows: [], total: 0)
            return (name: record?.name ?? "", keeper: keeper, found: found)
        }
        title = visit.tr("Requests and disagreeing numbers")
        name = read.name
        keptElsewhere = read.keeper?.text(for: visit)
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
        refusal = read.found.rows.isEmpty ? errors.messages.values.min() : errors[RequestsForm.inputs.action]
        address = Routes.address("/ledger/schools/{school}/certificate-requests", school)
        search = FormRenderer(for: visit, typed: nil).field(Self.search, typed)
        rows = read.found.rows.map { Self.row($0, form, visit) }
        let hidden = read.found.total - read.found.rows.count
        more = hidden > 0 ? visit.tr("Not shown: %@. They move up as you decide, and the search finds each.", hidden) : nil
    }

    /// Returns, by school, how many pupils have a case for the keeper to decide.
    static func count(at schools: [UUID], in tx: borrowing Transaction) throws -> [UUID: Int] {
        let counts = try tx.rows(
            """
            select m.school_id, count(*) from meals_account m join certificate_account a on a.person_id = m.person_id
            where m.school_id = any(\(schools)) and m.is_open and \(mayBe(at: schools)) and \(waits) group by m.school_id
            """, as: UUID.self, Int.self)
        return Dictionary(counts, uniquingKeysWith: +)
    }

    /// Returns the first pending cases, oldest request first, and their total;
    /// one child's only if an account was typed.
    private static func waiting(
        at school: UUID, typed: String?, at now: Date, in tx: borrowing Transaction
    ) throws -> (rows: [Waiting], total: Int) {
        let found = try typed.map { try tx.pupilsAccounts(.typed($0), at: now).map(\.personID) }
        let only: SQL = found.map { "a.person_id = any(\($0))" } ?? mayBe(at: [school])
        let listed = try tx.records(
            """
            select a.person_id, m.number, m.pupil_code, coalesce(a.last_on, a.requested_last_on) as last_on, count(*) over () as total
            from meals_account m join certificate_account a on a.person_id = m.person_id
            where m.school_id = \(school) and m.is_open and \(only) and \(waits) order by a.requested_at, m.number limit \(mostShown)
            """
        ) { row in
            try (
                child: row["person_id", as: UUID.self], number: row["number", as: String.self], code: row["pupil_code", as: String.self],
                lastDay: row["last_on", as: Day?.self], total: row["total", as: Int.self]
            )
        }
        let states = try CertificateStates.of(listed.map(\.child), in: tx).map(\.event)
        let rows = listed.compactMap { one in
            states.first { $0.personID == one.child }.map {
                Waiting(accountNumber: one.number, pupilCode: one.code, lastDay: one.lastDay, certificate: $0)
            }
        }
        return (rows, listed.first?.total ?? 0)
    }

    private static func row(_ waiting: Waiting, _ form: FormRenderer, _ visit: Visit) -> Row {
        let certificate = waiting.certificate
        let inputs = RequestsForm.inputs
        let code = waiting.pupilCode
        let state =
            switch certificate.state {
            case .notIssued: visit.tr("No certificate is issued.")
            case .issued: visit.tr("№ %@ is issued and not activated.", certificate.number ?? "")
            case .active: visit.tr("№ %@ is activated.", certificate.number ?? "")
            }
        let request = certificate.request.map {
            $0.number.isEmpty
                ? visit.tr("On %@ the family asked for a certificate. It has no number.", visit.date($0.day))
                : visit.tr("On %@ the family asked to activate № %@.", visit.date($0.day), $0.number)
        }
        let number = certificate.number ?? certificate.request?.number
        let shared = certificate.isNumberShared ? visit.tr("Another child has the same number.") : nil
        return Row(
            accountNumber: waiting.accountNumber.spacedNumber, pupilCode: code,
            notes: [state, request, shared].compactMap(\.self) + certificate.claims.map { claim($0, visit) },
            fields: [
                form.field(inputs.number, number, id: "number-\(code)"),
                form.field(inputs.lastDay, waiting.lastDay, id: "last-day-\(code)"),
            ],
            reason: certificate.request.map { _ in form.field(inputs.reason, id: "reason-\(code)") },
            canActivate: certificate.request != nil || certificate.state != .active,
            canSettle: certificate.isNumberShared || !certificate.claims.isEmpty)
    }

    private static func claim(_ claim: CertificateClaim, _ visit: Visit) -> String {
        switch claim.source {
        case .ledger: visit.tr("Staff entered № %@.", claim.number)
        case .journal, .request: visit.tr("The family typed № %@.", claim.number)
        case .identity: visit.tr("The printed statement has № %@.", claim.number)
        }
    }
}
