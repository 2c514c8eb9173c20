import Foundation
import Kernel
import Postgres
import Web

/// The organisation into whose bank account a school's families pay, and which answers to them for their balances.
struct MoneyHolder: Codable, Sendable, Equatable {
    enum Kind: String, Codable, CaseIterable, Sendable {
        case school, supplier, agent
    }

    let school: UUID
    let kind: Kind
    let name: String
    /// Nil until the organisation's details are entered.
    let details: BankParty?

    var inn: String? { details.flatMap { $0.inn.isEmpty ? nil : $0.inn } }

    /// Equal for one organisation, also where it holds the money of several schools.
    var organisation: String { kind == .school ? school.text : inn ?? "supplier of \(school.text)" }
}

/// An accountant's entry of who receives the parents' money from a day on.
struct HolderSetting: Codable, Sendable, Equatable {
    let id: UUID
    /// Nil for «from the beginning».
    let startsOn: Day?
    let kind: MoneyHolder.Kind
    let agent: BankParty?
}

extension [HolderSetting] {
    /// Returns the entry that holds on a day, of entries in the order of their days.
    func setting(on day: Day) -> HolderSetting? { last { ($0.startsOn ?? day) <= day } }

    func kind(on day: Day) -> MoneyHolder.Kind { setting(on: day)?.kind ?? .school }
}

extension Transaction {
    func holder(of school: UUID, on day: Day) throws -> MoneyHolder { try SupplyTerms(of: school, in: self).holder(on: day) }
}

extension Visit {
    /// Returns the sentence that says who has the parents' money.
    func sentence(about holder: MoneyHolder) -> String {
        switch holder.kind {
        case .school: tr("The school receives the parents' money and answers for their balances.")
        case .supplier: tr("The supplier receives the parents' money and answers for their balances: %@.", holder.name)
        case .agent: tr("A payment agent receives the parents' money and answers for their balances: %@.", holder.name)
        }
    }
}
