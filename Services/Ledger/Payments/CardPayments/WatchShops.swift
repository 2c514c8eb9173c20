import Foundation
import Kernel
import Logging
import Metrics
import Postgres
import Service

/// Asks the acquirer about every shop, so that a changed secret is seen before a family meets it.
struct WatchShops: ScheduledJob {
    static let name = "shops"

    let context: JobContext
    /// Nil where the configuration allows none; schools may have entered shops all the same.
    let shops: CardShops?
    var pause: Duration { .seconds(300) }

    /// What became of asking about one shop.
    private struct Finding: Sendable {
        let number: String
        /// Whether new payments go to it. One that was given up is asked only for its old payments' sake.
        let isInUse: Bool
        /// Nil when its secret cannot be opened, or the acquirer is silent.
        var standing: ShopStanding?
        var isUnreadable = false
    }

    func round(at now: Date) async throws -> Int {
        let unusable: [String] = try await refresh(at: now)
        Gauge(label: "ledger_shops_unusable").record(unusable.count)
        for number in unusable { logger.error("a shop takes no payments", metadata: ["shop": "\(number)"]) }
        return 0
    }

    /// Stores what the acquirer says, and returns the shops in use that take no payments. Silence changes nothing.
    func refresh(at now: Date) async throws -> [String] {
        if let own = shops?.installation {
            try await database.execute("insert into first_shop (number) values (\(own.number)) on conflict do nothing")
        }
        let findings: [Finding] = try await ask()
        return try await database.transaction { tx in
            var unusable: [String] = []
            for finding in findings {
                if let standing = finding.standing { try tx.note(standing, ofShop: finding.number, askedAt: now) }
                let trouble = try tx.standing(ofShop: finding.number)?.trouble(isTrial: shops?.isTrial ?? false)
                if finding.isInUse, finding.isUnreadable || trouble != nil { unusable.append(finding.number) }
            }
            return unusable
        }
    }

    /// For `check`, which changes nothing. It only warns: the other ways to pay do not depend on the acquirer.
    var check: ReadinessCheck {
        ReadinessCheck("shops", isVital: false) {
            let report = try await report()
            guard report.faults.isEmpty else { throw NotReady(report.faults.joined(separator: "; ")) }
            return report.notes.isEmpty ? "none" : report.notes.joined(separator: "; ")
        }
    }

    /// Returns a sentence for each shop: the faults of those in use, and everything else.
    func report() async throws -> (faults: [String], notes: [String]) {
        var faults: [String] = []
        var notes: [String] = []
        for finding in try await ask() {
            let fault: String? = try await fault(of: finding)
            let state: String = fault ?? (finding.standing?.isTest == true ? "is a test shop" : "is accepted")
            let sentence = "\(finding.isInUse ? "shop" : "former shop") \(finding.number) \(state)"
            if fault != nil, finding.isInUse { faults.append(sentence) } else { notes.append(sentence) }
        }
        return (faults, notes)
    }

    private func fault(of finding: Finding) async throws -> String? {
        if finding.isUnreadable { return "has a secret that neither secrets.key nor secrets.previousKey opens" }
        guard let standing = finding.standing else { return "cannot be asked: the acquirer does not answer" }
        switch standing.trouble(isTrial: shops?.isTrial ?? false) {
        case .secret: return "has a secret that the acquirer does not accept"
        case .disabled: return "is switched off at the acquirer"
        case .test: return "is a test shop, which takes no payments without acquirer.isTrial"
        case nil: break
        }
        let refused: [String] = ReceiptMode.allCases.filter { !standing.takes($0) }.map(\.rawValue)
        let wrongModes: Int = try await schools(of: finding, where: "t.receipts and t.receipt_mode = any(\(refused))")
        guard wrongModes == 0 else { return "refuses the receipts' payment mode of \(wrongModes) of its schools" }
        let count: Int = try await schools(
            of: finding, where: "coalesce(t.receipts, false) <> \(standing.makesReceipts)")
        guard count > 0 else { return nil }
        return standing.makesReceipts
            ? "wants receipts, which are off at \(count) of its schools"
            : "makes no receipts, which are on at \(count) of its schools"
    }

    /// Counts the schools that take cards through the shop and whose terms, `t`, meet the condition.
    private func schools(of finding: Finding, where condition: SQL) async throws -> Int {
        try await database.rows(
            """
            select count(*) from school_books b
            left join school_shop s on s.school_id = b.school_id left join card_terms t on t.school_id = b.school_id
            where coalesce(s.shop, \(shops?.installation?.number)) = \(finding.number) and coalesce(t.is_open, true)
                and \(condition)
            """, as: Int.self
        ).first ?? 0
    }

    private func ask() async throws -> [Finding] {
        let stored: [StoredShop] = try await database.read { try $0.storedShops() }
        let named: [String] = try await database.rows("select distinct shop from school_shop", as: String.self)
        var findings: [Finding] = []
        if let own = shops?.installation {
            let standing: ShopStanding? = try? await ShopStanding(asking: own.acquirer)
            findings.append(Finding(number: own.number, isInUse: true, standing: standing))
        }
        for one in stored where one.number != shops?.installation?.number {
            var finding = Finding(number: one.number, isInUse: named.contains(one.number))
            if let shop = shops?.open(one) {
                finding.standing = try? await ShopStanding(asking: shop.acquirer)
            } else {
                finding.isUnreadable = true
            }
            findings.append(finding)
        }
        return findings
    }
}
