import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The register keeper's start page: pending cases, a search, and each school's certificate counts (CE-2, CE-3).
struct CertificateDeskPage: Page {
    static let template = "certificates/desk"
    static let search = Input.line("q", .tr("Name or number of the certificate"), maximumLength: 100).optional
    /// How many decisions were just sent for a whole school.
    static let sent = Input.whole("sent", in: 0...1_000_000).optional
    /// How many children one list on the page shows; the search finds the rest.
    static let listLength = 15
    /// How long the page shows a decision that Ledger refused.
    private static let refusalsShown: TimeInterval = 30 * 86_400

    struct Child: Encodable, Sendable {
        let id: UUID
        let name: String
        let address: String
        /// Birth date and school.
        let who: String
        let number: String?
        /// The reasons why the child is in this list.
        let lines: [String]
        let tag: Tag
    }

    struct List: Encodable, Sendable {
        let key: String
        let heading: String
        let children: [Child]
        /// The note shown when the list is cut short, or when a search has found nobody.
        let note: String?
    }

    struct School: Encodable, Sendable {
        let name: String
        let counts: String
        let issue: Confirmation?
    }

    /// The search, import and export controls; absent for a school whose municipality keeps the register.
    struct Tools: Encodable, Sendable {
        let address: String
        let search: Field
        let upload: String
        let spreadsheet: String
    }

    let title: String
    let section = "certificate-desk"
    let name: String
    private(set) var totals: String?
    private(set) var notices: [String] = []
    private(set) var tools: Tools?
    private(set) var lists: [List] = []
    private(set) var nothing: StateBlock?
    private(set) var schools: [School] = []
    /// Whether the list of schools is expanded; it is collapsed for a large municipality.
    private(set) var areSchoolsOpen = true

    static func read(for visit: Visit, _ database: Database) async throws -> CertificateDeskPage {
        try await database.read { try CertificateDeskPage(for: visit, in: $0) }
    }

    private init(for visit: Visit, in tx: borrowing Transaction) throws {
        guard let place = try Directory.school(visit.uuid("school"), in: tx) else { throw Problem.notFound }
        title = visit.tr("Register of certificates")
        name = place.name
        guard let register = try CertificateRegister.read(place.id, in: tx) else {
            let keeper = try Directory.school(place.registerID, in: tx)?.name ?? ""
            nothing = .empty(
                visit.tr("The municipality keeps the register"),
                visit.tr("Certificates of this school are issued and activated by: %@.", keeper))
            return
        }
        let text = visit.query(Self.search)
        tools = Tools(
            address: register.address, search: FormRenderer(for: visit, typed: nil).field(Self.search, text),
            upload: Routes.address("/identity/schools/{school}/certificate-lists", register.id),
            spreadsheet: Routes.address("/identity/schools/{school}/certificates.xlsx", register.id))
        if let text {
            let found = try register.search(text, limit: 2 * Self.listLength + 1, in: tx)
            if found.count == 1 { visit.looks(at: found[0].id) }
            let note =
                found.isEmpty
                ? visit.tr("No child of this register fits.") : visit.tr("More children fit. Type more of the name or number.")
            lists = [
                List(
                    key: "found", heading: visit.tr("Children found"),
                    children: found.prefix(2 * Self.listLength).map { Child($0, lines: [], of: register, visit) },
                    note: found.isEmpty || found.count > 2 * Self.listLength ? note : nil)
            ]
            return
        }
        try overview(of: register, visit, in: tx)
    }

    private mutating func overview(of register: CertificateRegister, _ visit: Visit, in tx: borrowing Transaction) throws {
        let asks: SQL = "a.requested_number is not null"
        let disagrees: SQL = "(a.claims <> '[]' or a.is_number_shared)"
        let wasRefused: SQL = "(d.refusal is not null and d.sent_at > \(visit.now - Self.refusalsShown))"
        let counts = try tx.records(
            """
            select u.school_id, count(*) as pupils, count(a.number) as issued, count(*) filter (where a.state = 'active') as active,
                count(*) filter (where \(CertificateRegister.lacksCertificate(on: visit.today))) as lacking,
                count(*) filter (where \(asks)) as requests, count(*) filter (where \(disagrees)) as disputes,
                count(*) filter (where \(wasRefused)) as refused, count(*) filter (where not d.is_answered) as unanswered
            from \(register.pupils) group by u.school_id
            """, as: Counts.self)
        func sum(_ count: (Counts) -> Int) -> Int { counts.map(count).reduce(0, +) }
        let byName = SQL.nameOrder(of: "p")
        func list(_ key: String, _ heading: String, _ total: Int, _ condition: SQL, order: SQL, lines: (RegisteredChild) -> [String]) throws
            -> List?
        {
            guard total > 0 else { return nil }
            let children = try register.children(where: condition, order: order, limit: Self.listLength, in: tx)
            return List(
                key: key, heading: "\(heading): \(total)", children: children.map { Child($0, lines: lines($0), of: register, visit) },
                note: total > children.count ? visit.tr("The first %@ are shown. The search finds the others.", children.count) : nil)
        }
        lists = try [
            list("requests", visit.tr("Requests of families"), sum(\.requests), asks, order: "a.requested_on, \(byName)") { child in
                guard let request = child.request else { return [] }
                return [request.words(since: visit.format.date(request.day, thisYear: visit.today.year), visit)]
            },
            list("disputes", visit.tr("Numbers that disagree"), sum(\.disputes), disagrees, order: byName) { $0.dispute(visit) },
            list("refused", visit.tr("Decisions that the books refused"), sum(\.refused), wasRefused, order: "d.sent_at desc") { child in
                [child.decision?.words(visit), child.decision?.refusal?.words(visit)].compactMap(\.self)
            },
        ].compactMap(\.self)
        if lists.isEmpty {
            nothing = .empty(
                visit.tr("Nothing waits for you"), visit.tr("Requests of families and numbers that disagree will appear here."))
        }
        totals = visit.tr("Children: %@, with a certificate: %@, activated: %@", sum(\.pupils), sum(\.issued), sum(\.active))
        if let sent = visit.query(Self.sent) { notices.append(visit.tr("Sent to be issued: %@.", sent)) }
        if sum(\.unanswered) > 0 { notices.append(visit.tr("Decisions that are sent and wait for the books: %@.", sum(\.unanswered))) }
        let bySchool = Dictionary(counts.map { ($0.school, $0) }) { first, _ in first }
        schools = register.schools.compactMap { school in bySchool[school.id].map { School(school, $0, of: register, visit) } }
        areSchoolsOpen = schools.count <= 5 || visit.query(Self.sent) != nil
    }

    /// The counts of certificates and pending cases among the pupils of one school.
    fileprivate struct Counts: Record {
        let school: UUID
        let pupils: Int
        let issued: Int
        let active: Int
        let lacking: Int
        let requests: Int
        let disputes: Int
        let refused: Int
        let unanswered: Int

        init(row: DatabaseRow) throws {
            (school, pupils, issued, active, lacking) = try (row["school_id"], row["pupils"], row["issued"], row["active"], row["lacking"])
            (requests, disputes, refused, unanswered) = try (row["requests"], row["disputes"], row["refused"], row["unanswered"])
        }
    }
}

extension CertificateDeskPage.Child {
    fileprivate init(_ child: RegisteredChild, lines: [String], of register: CertificateRegister, _ visit: Visit) {
        let who = [child.born.map { visit.format.date($0, thisYear: 0) }, register.schoolName(of: child)].compactMap(\.self)
        self.init(
            id: child.id, name: child.name.full, address: register.address(of: child.id), who: who.joined(separator: ", "),
            number: child.number, lines: lines, tag: child.tag(visit))
    }
}

extension CertificateDeskPage.School {
    fileprivate init(_ school: SchoolRecord, _ counts: CertificateDeskPage.Counts, of register: CertificateRegister, _ visit: Visit) {
        let issue = Confirmation(
            id: "issue-\(school.id.text)", button: visit.tr("Issue to those without one: %@", counts.lacking), heading: school.name,
            sentence: visit.tr(
                "Each gets a new number, not activated. If the children have numbers elsewhere already, load their list instead."),
            action: Routes.address("/identity/schools/{school}/certificate-issues/{member}", register.id, school.id),
            decision: visit.tr("Issue the certificates"))
        self.init(
            name: school.name,
            counts: visit.tr("Children: %@, with a certificate: %@, activated: %@", counts.pupils, counts.issued, counts.active),
            issue: counts.lacking > 0 ? issue : nil)
    }
}

/// The choice of a register, for whoever keeps several.
struct CertificateRegistersPage: Page {
    static let template = "certificates/registers"

    struct Register: Encodable, Sendable {
        let name: String
        let address: String
    }

    let title: String
    let section = "certificate-desk"
    let registers: [Register]

    /// Returns the page of the user's registers, or a redirect if the user keeps only one.
    static func answer(_ visit: Visit, _ database: Database) async throws -> Answer {
        let registers = try await database.read { try Directory.schools(of: visit.viewer.at(nil), .keepCertificates, in: $0) }
            .map { Register(name: $0.name, address: Routes.address("/identity/schools/{school}/certificates", $0.id)) }
        if registers.count == 1 { return .seeOther(registers[0].address) }
        return .page(CertificateRegistersPage(title: visit.tr("Register of certificates"), registers: registers))
    }
}
