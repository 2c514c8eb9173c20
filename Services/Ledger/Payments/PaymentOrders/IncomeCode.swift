import Web

/// The kind of a person's income in field 20 of a payment order, which tells the bank whether bailiffs may take the money.
///
/// The codes are those of the Bank of Russia's directive 5286-У, as amended by 6104-У.
enum IncomeCode: Int, CaseIterable, Codable, Sendable {
    case limited = 1
    case periodicProtected = 2
    case periodicForHarm = 3
    case singleProtected = 4
    case singleForHarm = 5

    /// The form field for a code's raw value, where 0 stands for no code.
    static let input: Input<Int> = Input<Int>.choice(
        "income-code", .tr("Income code of compensation (field 20)"),
        among: [("0", 0, .tr("No income code"))] + allCases.map { (String($0.rawValue), $0.rawValue, $0.title) },
        hint: .tr("It tells the bank whether bailiffs may take the money. Ask the authority that grants the compensation.")
    ).or(0)

    var title: Phrase {
        switch self {
        case .limited: .tr("1: debts are withheld within limits")
        case .periodicProtected: .tr("2: periodic, no debts are withheld")
        case .periodicForHarm: .tr("3: periodic, for harm to health")
        case .singleProtected: .tr("4: one-time, no debts are withheld")
        case .singleForHarm: .tr("5: one-time, for harm to health")
        }
    }
}
