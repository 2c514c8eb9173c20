import Kernel

/// Recognises in a bank's statement the acquirer's transfer of a day's card payments, each of which is credited by itself.
enum AcquirerTransfer {
    private static let names: [String] = ["юмани", "юmoney", "yoomoney", "юкасса", "юkassa", "yookassa"].map(\.folded)
    private static let settlementStems: [String] = ["нэк", "реестр", "эквайринг", "возмещени"].map(\.folded)
    private static let familyStems: [String] = ["питани", "обед", "завтрак", "класс", "кошел", "ученик", "учениц"].map(\.folded)

    /// A parent's transfer from a wallet has the same payer, so the purpose must speak of a settlement too.
    static func matches(_ words: PayerWords) -> Bool {
        guard words.payer.foldedWords.contains(where: names.contains) else { return false }
        let purpose: [String] = words.purpose.foldedWords
        func mentions(_ stems: [String]) -> Bool { purpose.contains { word in stems.contains { word.hasPrefix($0) } } }
        return mentions(settlementStems) || mentions(["договор"]) && !mentions(familyStems)
    }
}
