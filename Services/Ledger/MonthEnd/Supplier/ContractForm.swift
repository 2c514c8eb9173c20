import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// Begins a contract with a supplier, changes its days, or cancels it. None of these reaches into a closed month.
struct ContractForm {
    let terms: SupplyTerms
    let reader: FormReader

    private var visit: Visit { reader.visit }
    private var inputs: PartyForm { PartyForm.inputs }

    /// Stores the contract to which the submitted supplier belongs, and returns it with its earlier details.
    ///
    /// Another organisation that comes without a contract's id begins a contract today.
    func store(_ party: SupplyParty, isNew: Bool, in tx: borrowing Transaction) throws -> MealContract {
        let (named, startsOn, endsOn) = try reader.read(inputs.contractID, inputs.startsOn, inputs.endsOn)
        var contract: MealContract = try terms.contract(named) ?? terms.contract(on: visit.today)
        let isAnother: Bool = contract.supplier.map { $0.details.inn != party.details.inn } ?? false
        // A school's first contract stores no first day, so the entered one is kept for the check of the last day.
        var entered: Day?
        if isNew || (isAnother && named == nil) {
            guard startsOn != nil || !isNew else { throw FieldErrors(inputs.startsOn, visit.tr("Write the first day.")) }
            let first: Day = startsOn ?? visit.today
            entered = first
            // The same contract entered again may bring a corrected last day.
            let same: MealContract? = terms.contracts.first { $0.startsOn == first && $0.supplier == party }
            contract = same ?? MealContract(id: .v7(at: visit.now), startsOn: first)
            if same == nil {
                try check(first, in: tx)
                try checkRepeat(of: party, from: first)
                if try isFirst(party, from: first, in: tx) { contract = terms.contract(on: first) }
            }
            if let caterer: UUID = try reader.read(inputs.caterer) {
                guard terms.admissions.contains(where: { $0.catererID == caterer && first <= $0.last ?? first }) else {
                    throw FieldErrors(inputs.caterer, visit.tr("Choose a caterer who is admitted on the contract's days."))
                }
                contract.enteredCaterer = caterer
            }
        } else {
            if isAnother {
                try checkReplacing(in: contract, tx)
                // The link was made for the organisation that the contract named before.
                contract.enteredCaterer = nil
            }
            if let before = contract.startsOn, let startsOn, startsOn != before {
                guard try !tx.isClosed(before, at: terms.school) else {
                    throw FieldErrors(inputs.startsOn, visit.tr("The contract has a closed month, so its first day stays."))
                }
                try check(startsOn, in: tx)
                contract.startsOn = startsOn
            }
        }
        if reader.has(inputs.endsOn) { contract.endsOn = endsOn }
        if let first = contract.startsOn ?? entered, let last = contract.endsOn, last < first {
            throw FieldErrors(inputs.endsOn, visit.tr("The contract cannot end before it begins."))
        }
        let isMoving: Bool = !terms.contracts.contains { $0.id == contract.id && $0.startsOn == contract.startsOn }
        let asks: Bool = isMoving && reader[inputs.checksPaid] == true && reader[inputs.movesPaid] != true
        let before: SupplierAccounts? = try asks ? SupplierAccounts(of: terms.school, in: tx) : nil
        try tx.execute(
            """
            insert into supply_contract (id, school_id, starts_on, ends_on, caterer_id)
            values (\(contract.id), \(terms.school), \(contract.startsOn), \(contract.endsOn), \(contract.enteredCaterer))
            on conflict (id) do update set starts_on = excluded.starts_on, ends_on = excluded.ends_on, caterer_id = excluded.caterer_id
            """)
        if let before { try checkPaidActs(before, in: tx) }
        return contract
    }

    /// Refuses the stored change if it has taken meals out of an act that has payments, because the other act asks for them again.
    private func checkPaidActs(_ before: SupplierAccounts, in tx: borrowing Transaction) throws {
        let paying: [MealContract] = terms.contracts.filter { !before.account(of: $0.id).standing.isEmpty }
        guard !paying.isEmpty else { return }
        let after: SupplierAccounts = try SupplierAccounts(of: terms.school, in: tx)
        var warnings: [String] = []
        for contract in paying {
            let remaining: [SupplierAccount.Act] = after.account(of: contract.id).acts
            for (act, left) in before.account(of: contract.id).unpaid where act.total > left {
                let moved: Money = act.total - (remaining.first { $0.month == act.month }?.total ?? .zero)
                guard moved > .zero else { continue }
                warnings.append(
                    visit.tr(
                        "Meals for %@ would leave the act for %@ (%@), of which %@ is paid.", visit.money(moved),
                        visit.monthWithYear(act.month), visit.title(of: contract), visit.money(act.total - left)))
            }
        }
        guard !warnings.isEmpty else { return }
        let advice: String = visit.tr("Not saved: they would be asked for again in the other act. Choose another first day, or confirm.")
        throw FieldErrors(inputs.movesPaid, (warnings + [advice]).joined(separator: " "))
    }

    private func check(_ first: Day, in tx: borrowing Transaction) throws {
        guard (-1830...366).contains(visit.today.days(until: first)) else {
            throw FieldErrors(inputs.startsOn, visit.tr("Choose a day of the last five years or of the coming one."))
        }
        guard try !tx.isClosed(first, at: terms.school) else {
            throw FieldErrors(inputs.startsOn, visit.tr("This day's month is closed, and its act is signed. Choose a later day."))
        }
        guard !terms.contracts.contains(where: { $0.startsOn == first }) else {
            throw FieldErrors(inputs.startsOn, visit.tr("Another contract begins on this day."))
        }
    }

    /// Returns whether a new contract is the school's first: it has begun, and no other supplier, sale, payment or closing precedes it.
    ///
    /// Stored beside the first contract, it would leave that one without a supplier and with empty acts.
    private func isFirst(_ party: SupplyParty, from first: Day, in tx: borrowing Transaction) throws -> Bool {
        let only: MealContract = terms.contract(on: first)
        guard terms.contracts.count == 1, first <= visit.today, (only.supplier ?? party) == party else { return false }
        let school: UUID = terms.school
        let hasPast: Bool? = try tx.first(
            """
            select exists (select from closed_month where school_id = \(school))
                or exists (select from supplier_payment where school_id = \(school) and paid_on < \(first))
                or exists (select from cash_movement where school_id = \(school) and day < \(first))
                or exists (select from meal_line where supplier_id = \(OrganisationAccount.supplier.id(of: school)) and day < \(first))
            """, as: Bool.self)
        return hasPast == false
    }

    /// Refuses a contract that stands with the same details and another first day, on this day or next after it.
    private func checkRepeat(of party: SupplyParty, from first: Day) throws {
        let running: MealContract = terms.contract(on: first)
        let next: MealContract? = terms.contracts.first { $0.startsOn.map { first < $0 } ?? false }
        let isRunning: Bool = running.startsOn != nil && running.supplier == party && first <= running.endsOn ?? first
        guard isRunning || next?.supplier == party else { return }
        throw FieldErrors(inputs.startsOn, visit.tr("Not saved: this contract is entered with another first day. Correct it on its page."))
    }

    /// Another organisation takes a contract over only as the correction of a mistake that no signed act and no order repeats.
    private func checkReplacing(in contract: MealContract, _ tx: borrowing Transaction) throws {
        guard reader[inputs.isMistake] == true else {
            throw FieldErrors(inputs.isMistake, visit.tr("This is another organisation. A new supplier needs a new contract."))
        }
        let isSigned: Bool? = try tx.first(
            """
            select true from closed_month where school_id = \(terms.school) and closed_at >= \(contract.versions.first?.changedAt)
                and month >= \(Month(of: contract.startsOn ?? SupplyTerms.beginning).first) limit 1
            """, as: Bool.self)
        guard isSigned == nil, try !Self.hasPayments(contract, under: terms, in: tx) else {
            throw FieldErrors(inputs.isMistake, visit.tr("A closed act or a payment names this supplier, so he cannot be replaced."))
        }
    }

    private static func hasPayments(_ contract: MealContract, under terms: SupplyTerms, in tx: borrowing Transaction) throws -> Bool {
        try SupplierAccount(acts: [], payments: tx.supplierPayments(under: terms)).standing.contains { $0.contract == contract.id }
    }

    /// Cancels a contract that was entered by mistake; its meals return to the previous one.
    static func cancel(_ visit: Visit, _ database: Database) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let id: UUID? = try await visit.formReader().read(MealContract.input)
        try await database.transaction { tx in
            let terms: SupplyTerms = try tx.lockedSupplyTerms(of: school)
            guard let contract = try terms.contract(id), let first = contract.startsOn else { throw Problem.notFound }
            guard try !tx.isClosed(first, at: school), try !hasPayments(contract, under: terms, in: tx) else {
                throw Problem(.conflict, "A contract with a closed month or a payment cannot be cancelled.")
            }
            try tx.execute("update supply_contract set is_cancelled = true where id = \(contract.id)")
        }
        return .seeOther(Routes.address("/ledger/schools/{school}/supplier", school))
    }
}

extension Transaction {
    /// Returns a school's terms, and keeps closings, payments and other changes of them waiting until the transaction ends.
    func lockedSupplyTerms(of school: UUID) throws -> SupplyTerms {
        try execute("select from school_books where school_id = \(school) for share")
        try lockSupplierPayments(of: school)
        return try SupplyTerms(of: school, in: self)
    }

    fileprivate func isClosed(_ day: Day, at school: UUID) throws -> Bool { try closedMealMonth(Month(of: day), of: school) != nil }
}
