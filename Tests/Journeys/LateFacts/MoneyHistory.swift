import Support

/// Who holds the money and who cooks in the two months of a `MealHistory`, and the accountants' mistakes.
///
/// The first school passes its parents' money to its supplier, whom it then replaces. The second leaves its agent.
struct MoneyHistory: Sendable {
    enum Organisation: Int, Sendable, CaseIterable {
        case firstSchool, secondSchool, formerSupplier, newSupplier, secondSupplier, agent
    }

    enum Fact: Sendable {
        case opened
        case holder(school: Int, kind: String, from: Int?)
        /// The first school's latest entry of an agent was a mistake.
        case agentCancelled
        case contract(from: Int)
        /// By the first school's statement, which names child 0.
        case transfer(day: Int)
        /// It was meant for children 2 and 4.
        case transferDivided
        case chargeback(child: Int)
        case chargebackUndone(child: Int)
        /// The accountants pay what their pages show at this moment.
        case debtsPaid
        /// The first school takes a part of its desk's cash to the bank on day 1.
        case cashTakenToBank
    }

    static let transfer: Int64 = 90_000
    /// Children 1 and 3 get it by card on the first day.
    static let card: Int64 = 70_000

    /// In the order of their hours, which are counted as a `MealHistory` counts them.
    let entries: [(hour: Int, fact: Fact)]
    let seed: Int
    /// Then the accountants also leave it to the statements to mark their orders as paid.
    let isLate: Bool
    let debtsPaidOn: Int
    let deposit: Int64
    private let supplierHoldsFrom: Int
    private let contractFrom: Int
    private let transferDay: Int

    init(seed: Int, isLate: Bool) {
        var dice = SeededGenerator(seed: seed + 1_000)
        supplierHoldsFrom = 8 + dice.below(15)
        contractFrom = [31, 25 + dice.below(5), 36 + dice.below(15)][seed % 3]
        transferDay = supplierHoldsFrom - 2 + dice.below(3)
        let agentLeft: Int = 10 + dice.below(45)
        let disputed: Int = 5 + dice.below(50)
        let delay: Int = isLate ? 3 + dice.below(20) : 0
        self.seed = seed
        self.isLate = isLate
        // A contract is entered before its first month is closed.
        let entered: Int = min(contractFrom + delay, contractFrom > 30 ? 61 : 31)
        var days: [(Int, Fact)] = [
            (0, .opened), (delay, .holder(school: 1, kind: "agent", from: nil)),
            (supplierHoldsFrom + delay, .holder(school: 0, kind: "supplier", from: supplierHoldsFrom)),
            (agentLeft + delay, .holder(school: 1, kind: "school", from: agentLeft)), (entered, .contract(from: contractFrom)),
            (4, .holder(school: 0, kind: "agent", from: 3)), (6 + 2 * delay, .agentCancelled),
            (transferDay + delay, .transfer(day: transferDay)), (transferDay + delay + 1 + dice.below(30), .transferDivided),
            (disputed, .chargeback(child: 1)), (disputed + 1 + dice.below(20), .chargebackUndone(child: 1)),
            (5 + dice.below(60), .chargeback(child: 3)),
        ]
        debtsPaidOn = 37 + dice.below(20)
        deposit = Int64(1 + dice.below(9_000)) * 100
        days += [(debtsPaidOn, .debtsPaid), (1 + delay, .cashTakenToBank)]
        entries = days.map { (hour: $0.0 * 24 + 5, fact: $0.1) }.sorted { $0.hour < $1.hour }
    }

    func supplier(of school: Int, on day: Int) -> Organisation {
        school == 1 ? .secondSupplier : day < contractFrom ? .formerSupplier : .newSupplier
    }

    /// The organisation whose bank account the parent's transfer reaches.
    var transferPayee: Organisation { transferDay < supplierHoldsFrom ? .firstSchool : .formerSupplier }

    /// What has come to a child's account for good, beside the first top-up.
    static func added(to child: Int) -> Int64 { [1: card, 2: transfer / 3, 4: transfer / 3 * 2][child] ?? 0 }

    /// What families have really paid into each bank account, less what their banks took back.
    var paidIn: [Organisation: Int64] {
        var banks: [Organisation: Int64] = [.firstSchool: 4 * TwoCanteens.paidIn, .agent: 4 * TwoCanteens.paidIn + Self.card]
        banks[transferPayee, default: 0] += Self.transfer
        return banks
    }
}
