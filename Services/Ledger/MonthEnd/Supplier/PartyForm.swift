import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The details of the supplier or of the payer, checked as a bank will check them.
struct PartyForm: Inputs {
    static let inputs = PartyForm()

    let side = Input.choice("side", of: SupplyParty.Side.allCases)
    let details = BankPartyInputs()
    let signer = Input.line("signer", .tr("Who signs for the supplier"), maximumLength: 80).or("")
    let contract = BankPartyInputs.text("contract", .tr("Contract"), maximumLength: 70)
        .assisted(placeholder: .verbatim("№ 12 от 28.08.2026")).or("")
    let vatPercent: Input<Int?> = IncludedVAT.input
    let contractID: Input<UUID?> = MealContract.input
    let startsOn: Input<Day?> = Input.day(
        "starts", .tr("First day of meals"), hint: .tr("Earlier meals, with their debts, stay under the previous contract.")
    ).optional
    let endsOn: Input<Day?> = Input.day("ends", .tr("Last day of the contract"), hint: .tr("It may be left empty.")).optional
    /// The admitted caterer to whom a new contract is linked.
    let caterer: Input<UUID?> = Input.identifier("caterer-id", .tr("Caterer who reads its acts")).optional
    /// Confirms that another INN corrects a mistake, and names no new supplier.
    let isMistake: Input<Bool> = .tick("mistake")
    /// Sent by the page: a contract that takes meals out of a paid act is then saved only with `movesPaid`.
    let checksPaid: Input<Bool> = .tick("check-paid")
    let movesPaid: Input<Bool> = .tick("move-paid")
    /// The payer's КБК, each named `kbk-` and its key in `SupplyParty.expenseCodes`.
    let codes: [Input<String>] = [
        BankPartyInputs.kbk(
            "kbk-federal", .tr("KBK of the federal budget"),
            hint: .tr("Only where the payer has one. It stands in the act and in the order's purpose.")),
        BankPartyInputs.kbk("kbk-regional", .tr("KBK of the regional budget")),
        BankPartyInputs.kbk("kbk-municipal", .tr("KBK of the municipal budget")),
        BankPartyInputs.kbk("kbk-compensation", .tr("KBK of compensation at home")),
    ]
    let incomeCode: Input<Int> = IncomeCode.input

    static func key(of code: Input<String>) -> String { String(code.name.dropFirst("kbk-".count)) }

    /// Reads the submitted details; throws `FieldErrors` with all validation errors at once.
    func party(in reader: FormReader) throws -> SupplyParty {
        guard let side = reader[side] else { throw Problem.badRequest }
        var errors = FieldErrors()
        var expenseCodes: [String: String] = [:]
        for code in codes where side == .payer {
            if let typed = reader.read(code, noting: &errors), !typed.isEmpty { expenseCodes[Self.key(of: code)] = typed }
        }
        let income: Int? = side == .payer ? reader.read(incomeCode, noting: &errors) : nil
        let ofSide: BankPartyInputs = side == .payer ? details.ofPayer : details
        let (read, signer, contract, vat) = try reader.read(ofSide, signer, contract, vatPercent, besides: errors)
        return SupplyParty(
            side: side, details: read, signer: signer, contract: contract, vatPercent: vat, expenseCodes: expenseCodes,
            incomeCode: income.flatMap(IncomeCode.init(rawValue:)))
    }

    /// - Parameter isNew: whether the form is that of a new contract.
    static func save(_ visit: Visit, _ database: Database, _ outbox: Outbox, isNew: Bool = false) async throws -> Answer {
        let school = try visit.uuid("school")
        let reader = try await visit.formReader()
        let party = try inputs.party(in: reader)
        let contract: UUID? = try await database.transaction { tx in
            let terms: SupplyTerms = try tx.lockedSupplyTerms(of: school)
            let form: ContractForm = ContractForm(terms: terms, reader: reader)
            let contract: MealContract? = try party.side == .payer ? nil : form.store(party, isNew: isNew, in: tx)
            let before: SupplyParty? = party.side == .payer ? terms.payer : contract?.supplier
            try tx.save(party, of: school, contract: contract?.id, by: visit.viewer.personID, at: visit.now)
            guard before?.destination != party.destination else { return contract?.id }
            let change = SupplyAccountChanged(
                changeID: .v7(at: visit.now), schoolID: school, isSupplier: party.side == .supplier,
                accountEnding: String(party.details.account.suffix(4)), changedBy: visit.viewer.personID, at: visit.now)
            try outbox.publish(change, in: tx)
            return contract?.id
        }
        return .seeOther(
            Routes.address(
                "/ledger/schools/{school}/supplier/details", school,
                query: ["side": party.side.rawValue, "contract-id": contract, "saved": 1]))
    }
}
