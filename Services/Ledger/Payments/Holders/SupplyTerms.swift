import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Who feeds a school, who pays him, and who holds the parents' money, on any day.
struct SupplyTerms: Sendable {
    /// A day before all records.
    static let beginning: Day = Day(daysSince1970: 0)

    /// `id, school_id, caterer_id`: the contracts whose link to a caterer counts (CT-6). His office has no other right to a school's books.
    ///
    /// A link counts while the school has an admission of that caterer, even an ended one.
    static let links: SQL = """
        (select linked.id, linked.school_id, linked.caterer_id from supply_contract linked
        where not linked.is_cancelled and linked.caterer_id is not null
            and \(Directory.hasAdmitted(caterer: "linked.caterer_id", at: "linked.school_id")))
        """

    let school: UUID
    let schoolName: String
    let admissions: [CatererAdmission]
    /// Oldest first. A school has its first contract even before the supplier is entered.
    let contracts: [MealContract]
    let holders: [HolderSetting]
    /// The school's own details, oldest first.
    let payers: [PartyVersion]
    /// The details of all suppliers, in the order of their entering.
    let suppliers: [PartyVersion]
    /// The account that the families' QR code names today.
    let paidInto: BankParty?

    init(of school: UUID, in tx: borrowing Transaction) throws {
        try self.init(
            school: school, record: Directory.school(school, in: tx), versions: Self.versions(of: [school], in: tx)[school] ?? [],
            entries: Entry.all(of: [school], in: tx))
    }

    /// Returns the terms of the schools that have linked a contract to a caterer, by name. It takes four statements for any number.
    ///
    /// - Parameter withLapsedLinks: whether to add the schools that have no admission of him. He may learn only their names.
    static func all(ofCaterer caterer: UUID, withLapsedLinks: Bool = false, in tx: borrowing Transaction) throws -> [SupplyTerms] {
        let source: SQL = withLapsedLinks ? "(select school_id, caterer_id from supply_contract where not is_cancelled)" : links
        let linked: [UUID] = try tx.rows("select distinct school_id from \(source) link where caterer_id = \(caterer)", as: UUID.self)
        guard !linked.isEmpty else { return [] }
        let versions: [UUID: [PartyVersion]] = try versions(of: linked, in: tx)
        let entries: [UUID: [Entry]] = try Dictionary(grouping: Entry.all(of: linked, in: tx), by: \.school)
        return try Directory.schools(linked, in: tx).map {
            SupplyTerms(school: $0.id, record: $0, versions: versions[$0.id] ?? [], entries: entries[$0.id] ?? [])
        }
    }

    private static func versions(of schools: [UUID], in tx: borrowing Transaction) throws -> [UUID: [PartyVersion]] {
        let rows: [(UUID, PartyVersion)] = try tx.records(
            """
            select school_id, side, name, inn, kpp, account, bank, city, bic, correspondent, kbk, oktmo, signer, contract, vat_percent,
                expense_codes, income_code, contract_id, changed_at
            from supply_party where school_id = any(\(schools)) order by number
            """
        ) { row in
            let version: PartyVersion = try PartyVersion(
                party: SupplyParty(row: row), contract: row["contract_id"], changedAt: row["changed_at"])
            return (try row["school_id", as: UUID.self], version)
        }
        return rows.reduce(into: [:]) { $0[$1.0, default: []].append($1.1) }
    }

    private init(school: UUID, record: SchoolRecord?, versions: [PartyVersion], entries: [Entry]) {
        var rows: [(UUID, Day?, Day?, String?)] = entries.compactMap(\.contract)
        if rows.first?.0 != school { rows.insert((school, nil, nil, nil), at: 0) }
        let suppliers: [PartyVersion] = versions.filter { $0.party.side == .supplier }
        let nextDays: [Day?] = rows.dropFirst().map(\.1) + [nil]
        contracts = zip(rows, nextDays).map { row, next in
            let (id, startsOn, endsOn, formerINN) = row
            let own: [PartyVersion] = suppliers.filter { version in
                if let named = version.contract { return named == id }
                return formerINN == nil ? id == school : formerINN == version.party.details.inn
            }
            let entry: Entry? = entries.first { $0.contract?.0 == id }
            return MealContract(
                id: id, startsOn: startsOn, endsOn: endsOn, replacedOn: next, versions: own, enteredCaterer: entry?.caterer,
                caterer: entry?.isLinked == true ? entry?.caterer : nil)
        }
        self.school = school
        self.suppliers = suppliers
        schoolName = record?.name ?? ""
        admissions = record?.admissions ?? []
        payers = versions.filter { $0.party.side == .payer }
        holders = entries.compactMap(\.holder)
        paidInto = entries.compactMap(\.bank).first.map {
            BankParty(
                name: $0.payee, inn: $0.inn ?? "", kpp: $0.kpp ?? "", account: $0.account, bank: $0.bank, city: "", bic: $0.bic,
                correspondent: $0.correspondent == "0" ? "" : $0.correspondent, kbk: $0.kbk ?? "", oktmo: $0.oktmo ?? "")
        }
    }

    var payer: SupplyParty? { payers.last?.party }

    /// The days on which a contract or a holder begins, in their order.
    var changes: [Day] { Set(contracts.compactMap(\.startsOn) + holders.compactMap(\.startsOn)).sorted() }

    /// Whether anybody but the school has ever held the money.
    var hasOutsideHolder: Bool { holders.contains { $0.kind != .school } }

    var hasSupplierAsHolder: Bool { holders.contains { $0.kind == .supplier } }

    /// The entries as acts need them. An agent who is entered as the school's payer pays all of an act, so he gets no part of his own.
    var separateHolders: [HolderSetting] {
        holders.map { setting in
            guard let agent = setting.agent, agent.inn == payer?.details.inn else { return setting }
            return HolderSetting(id: setting.id, startsOn: setting.startsOn, kind: .school, agent: nil)
        }
    }

    /// Returns the payer of an order that was recorded without him: as he was then, or as he was first entered later.
    func payer(at moment: Date) -> SupplyParty? { payers.party(at: moment) ?? payers.first?.party }

    func contract(on day: Day) -> MealContract { contracts.last { ($0.startsOn ?? day) <= day } ?? MealContract(id: school) }

    /// Returns the contract that a request names, if it names one; throws `Problem.notFound` for another school's.
    func contract(_ id: UUID?) throws -> MealContract? {
        guard let id else { return nil }
        guard let found = contracts.first(where: { $0.id == id }) else { throw Problem.notFound }
        return found
    }

    /// Returns a contract's id for a link; nil where the school has no other.
    func link(to contract: MealContract) -> UUID? { contracts.count > 1 ? contract.id : nil }

    /// The school itself as a holder. The QR code's account is its own only if it has never had another holder.
    var itself: MoneyHolder {
        MoneyHolder(school: school, kind: .school, name: schoolName, details: payer?.details ?? (hasOutsideHolder ? nil : paidInto))
    }

    func holder(on day: Day) -> MoneyHolder {
        guard let setting = holders.setting(on: day), setting.kind != .school else { return itself }
        // An agent who has changed his bank is paid at the new one.
        let agent: BankParty? = holders.compactMap(\.agent).last { $0.inn == setting.agent?.inn }
        let details: BankParty? = agent ?? contract(on: day).supplier?.details
        return MoneyHolder(school: school, kind: setting.kind, name: details?.name ?? "", details: details)
    }

    /// Returns the caterer who holds the parents' money on a day: the supplier is its holder, and that day's contract is linked to him.
    func holdingCaterer(on day: Day) -> UUID? { holders.kind(on: day) == .supplier ? contract(on: day).caterer : nil }

    /// Returns the caterer who holds the parents' money on a day and can credit none of it, because the school has no admission of him.
    func unadmittedHolder(on day: Day) -> UUID? {
        let contract: MealContract = contract(on: day)
        return holders.kind(on: day) == .supplier && contract.caterer == nil ? contract.enteredCaterer : nil
    }

    /// Returns the warning that today's holder credits no payments, with what the accountant does about it.
    func warningAboutAdmission(_ visit: Visit) -> String? {
        guard unadmittedHolder(on: visit.today) != nil else { return nil }
        return visit.tr(
            "%@ holds the parents' money, but has no admission and cannot credit payments. Load his statement in the school's own form.",
            holder(on: visit.today).name)
    }

    /// Returns the first day of the agent who pays the agents' part of a month's act: the last who had begun by its end.
    func startOfAgent(in month: Month) -> Day? {
        holders.filter { $0.kind == .agent }.map { $0.startsOn ?? Self.beginning }.last { $0 < month.next.first }
    }

    /// Returns who pays a balance back on a day.
    func payerOfBalances(on day: Day) -> SupplyParty? {
        let holder: MoneyHolder = holder(on: day)
        return holder.kind == .school ? payer : holder.details.map { SupplyParty(side: .payer, details: $0) }
    }

    /// Returns a warning if the families' QR code names another organisation than today's holder.
    func warningAboutCode(_ visit: Visit) -> String? {
        guard !holders.isEmpty, let paidInto, !paidInto.inn.isEmpty, let inn = holder(on: visit.today).inn, inn != paidInto.inn else {
            return nil
        }
        return visit.tr("The families' QR code names another organisation: %@. Change the details for a transfer.", paidInto.name)
    }
}

extension SupplyTerms {
    /// A contract, a holder or the bank details. Many pages need all three, so one statement reads them.
    private struct Entry: Record {
        let school: UUID
        let caterer: UUID?
        let isLinked: Bool
        var contract: (UUID, Day?, Day?, String?)?
        var holder: HolderSetting?
        var bank: BankDetails?

        init(row: DatabaseRow) throws {
            school = try row["school_id"]
            caterer = try row["caterer_id"]
            isLinked = try row["is_linked"]
            switch try row["part", as: String.self] {
            case "contract":
                contract = try (
                    row["id", as: UUID.self], row["starts_on", as: Day?.self], row["ends_on", as: Day?.self],
                    row["former_inn", as: String?.self]
                )
            case "holder":
                holder = try HolderSetting(
                    id: row["id"], startsOn: row["starts_on"], kind: MoneyHolder.Kind(rawValue: row["kind"]) ?? .school,
                    agent: row["agent", as: JSON<BankParty>?.self]?.value)
            default:
                bank = try BankDetails(row: row)
            }
        }

        /// Returns the schools' entries in the order of their days; of two holders for one day the later one holds.
        static func all(of schools: [UUID], in tx: borrowing Transaction) throws -> [Entry] {
            try tx.records(
                """
                select e.*, b.payee, b.account, b.bank, b.bic, b.correspondent, b.inn, b.kpp, b.encoding, b.kbk, b.oktmo,
                    e.caterer_id is not null and exists (select from \(SupplyTerms.links) link where link.id = e.id offset 0) as is_linked
                from (
                    select 'contract' as part, school_id, id, starts_on, ends_on, former_inn, caterer_id, null as kind, null as agent
                    from supply_contract where school_id = any(\(schools)) and not is_cancelled
                    union all
                    (select distinct on (school_id, starts_on)
                        'holder', school_id, id, starts_on, null::date, null::text, null::uuid, kind, agent
                    from money_holder where school_id = any(\(schools)) and cancelled_at is null
                    order by school_id, starts_on nulls first, number desc)
                    union all
                    select 'bank', school_id, null, null, null, null, null, null, null from bank_details where school_id = any(\(schools))
                ) e left join bank_details b on e.part = 'bank' and b.school_id = e.school_id
                order by e.starts_on nulls first
                """, as: Entry.self)
        }
    }
}
