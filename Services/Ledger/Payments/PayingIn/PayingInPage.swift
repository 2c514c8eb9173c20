import Directory
import Foundation
import Kernel
import Postgres
import Web

/// How families' money reaches each school of an accountant: the shop, its receipts and fee, the bank details.
struct PayingInPage: Page {
    struct Line: Encodable, Sendable {
        let title: String
        let path: String
        let state: String
        /// What is wrong, or needs a second look.
        let warnings: [String]
    }

    struct School: Encodable, Sendable {
        let name: String?
        let lines: [Line]
    }

    static let template = "paying-in/show"
    /// Where a saved form leads.
    static let savedAddress: String = Routes.address("/ledger/desk/paying-in", query: ["saved": 1])
    let title: String
    let section = "desk"
    let saved: String?
    let schools: [School]
}

extension PayingInPage {
    init(for visit: Visit, _ database: Database, _ shops: CardShops?) async throws {
        title = visit.tr("Taking payments")
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
        schools = try await database.read { tx in
            var schools: [School] = []
            for id in try tx.deskSchools(of: visit.viewer) {
                let shop: SchoolShop? = try tx.schoolShop(of: id, among: shops)
                let details: BankDetails? = try tx.bankDetails(of: id)
                let lines: [Line] = [
                    Self.line(shop, of: id, visit), Self.line(try tx.cardTerms(of: id), shop, of: id, visit),
                    Self.line(details, shop, of: id, visit), Self.line(try SupplyTerms(of: id, in: tx), visit),
                ]
                schools.append(School(name: try Directory.school(id, in: tx)?.name, lines: lines))
            }
            return schools
        }
    }

    private static func line(_ terms: SupplyTerms, _ visit: Visit) -> Line {
        Line(
            title: visit.tr("Who receives the parents' money"), path: Routes.address("/ledger/schools/{school}/holders", terms.school),
            state: visit.sentence(about: terms.holder(on: visit.today)), warnings: terms.warningAboutCode(visit).map { [$0] } ?? [])
    }

    private static func line(_ shop: SchoolShop?, of school: UUID, _ visit: Visit) -> Line {
        Line(
            title: visit.tr("Shop at YooKassa"),
            path: Routes.address("/ledger/schools/{school}/paying-in/shop", school), state: visit.state(of: shop),
            warnings: shop.map(visit.warnings(of:)) ?? [])
    }

    private static func line(_ terms: CardTerms, _ shop: SchoolShop?, of school: UUID, _ visit: Visit) -> Line {
        var warnings: [String] = []
        if let standing = shop?.standing, standing.isAccepted, standing.makesReceipts != terms.receipts {
            warnings.append(
                terms.receipts
                    ? visit.tr("Receipts are on here and off in the shop, so none is made.")
                    : visit.tr("Receipts are on in the shop and off here, so it may refuse payments."))
        }
        if terms.receipts, shop?.standing?.takes(terms.receiptMode) == false {
            warnings.append(visit.refusedReceiptMode)
        }
        if terms.fee > 0 { warnings.append(visit.feeWarning) }
        let sentences: [String] = [
            terms.receipts ? visit.tr("Receipts are made.") : visit.tr("No receipts are made."),
            terms.fee == 0
                ? visit.tr("The payer adds no fee.") : visit.tr("The payer adds %@.", "\(terms.feePercent)\u{a0}%"),
        ]
        return Line(
            title: visit.tr("Receipts and fee"),
            path: Routes.address("/ledger/schools/{school}/paying-in/terms", school),
            state: terms.isOpen ? sentences.joined(separator: " ") : visit.tr("Cards and SBP are switched off."),
            warnings: terms.isOpen ? warnings : [])
    }

    private static func line(_ details: BankDetails?, _ shop: SchoolShop?, of school: UUID, _ visit: Visit) -> Line {
        var warnings: [String] = details?.lacksTreasuryCodes == true ? [visit.treasuryWarning] : []
        if let inn = details?.inn, let ofShop = shop?.standing?.inn, inn != ofShop {
            warnings.append(visit.tr("The shop has another INN, %@: its money goes to another organisation.", ofShop))
        }
        return Line(
            title: visit.tr("Details for a transfer"),
            path: Routes.address("/ledger/schools/{school}/paying-in/details", school),
            state: details.map { "\($0.payee), \($0.account), \($0.bank)" }
                ?? visit.tr("Not entered: families get no QR code for their bank's app."), warnings: warnings)
    }
}

extension Visit {
    var feeWarning: String {
        tr("A seller may not pass the bank's fee on to the payer (law on consumers' rights, art. 16.1, p. 4).")
    }

    var refusedReceiptMode: String {
        tr("The shop refuses every payment: choose full prepayment as the receipts' kind of settlement.")
    }

    func state(of shop: SchoolShop?) -> String {
        guard let shop else { return tr("No shop is connected: cards and SBP are not taken.") }
        return shop.isOwn
            ? tr("Payments go to the school's shop %@.", shop.number)
            : tr("Payments go to the installation's shop %@.", shop.number)
    }

    func warnings(of shop: SchoolShop) -> [String] {
        var warnings: [String] = shop.trouble.map { [words($0)] } ?? []
        if shop.isPlay { warnings.append(trialWords) }
        if !shop.isOwn { warnings.append(tr("Only a payment agent may take money for another organisation.")) }
        return warnings
    }

    func words(_ trouble: ShopStanding.Trouble) -> String {
        switch trouble {
        case .secret: tr("The shop's secret key no longer works, so no payments are taken.")
        case .disabled: tr("YooKassa has switched this shop off, so no payments are taken.")
        case .test: tr("This is a test shop: no real money comes through it, so no payments are taken.")
        }
    }
}
