import Kernel
import Tables

/// A menu in a form of the federal monitoring, written by us, by another program or by another school: the cyclic one (`tm2026-sm.xlsx`) or a
/// day's (`2026-12-21-sm.xlsx`).
///
/// A cycle may go on in further sheets. A sheet with days that were read already is another menu, and is named as not used.
struct FederalMenu: Sendable {
    enum Days: Sendable, Equatable {
        /// A cyclic menu's meals, by the day numbers of ``CyclicMenu``.
        case cycle([Int: [DraftMeal]])
        case day([DraftMeal])
    }

    let days: Days
    /// The day that a day's menu says it is for.
    let date: Day?
    /// The rows of dishes that are left out.
    let bad: [(line: ImportMenu.BadLine, dish: String)]
    let account: CellAccount
    /// A remark for each field that two columns could fill.
    let doubts: [Sentence]
    /// The field key of each ambiguous column, by its title.
    let rivals: [String: String]
    let hasPrices: Bool

    /// Reads a menu from a workbook's sheets.
    ///
    /// - Parameter said: the field keys that the school has assigned to column titles.
    /// - Returns: nil for a file that is none of these forms.
    init?(_ sheets: [Sheet], ration: String, said: [String: String] = [:]) {
        var forms = sheets.map { FederalSheet($0, said: said, isOneOfSeveral: sheets.count > 1) }
        // A single «Понедельник» is the title of a day's menu.
        let titlesMakeCycle = Set(forms.flatMap { $0?.titledDays ?? [] }).count > 1
        for index in forms.indices { forms[index]?.read(titlesMakeCycle: titlesMakeCycle) }
        guard let index = forms.firstIndex(where: { $0?.dishes.isEmpty == false }) ?? forms.firstIndex(where: { $0 != nil }),
            let first = forms[index]
        else { return nil }
        var dishes = first.dishes
        var bad = first.bad
        var account = first.account
        var numbers = first.numbers
        for (other, sheet) in sheets.enumerated() where other != index {
            guard let form = forms[other], first.isCycle, form.isCycle, numbers.isDisjoint(with: form.numbers) else {
                account.skip(sheet, why: Sentence("Only the sheet «%@» is read. Bring this one as a file of its own.", sheets[index].name))
                continue
            }
            numbers.formUnion(form.numbers)
            dishes += form.dishes
            bad += form.bad.map { ($0.line, "«\(sheet.name)» \($0.dish)") }
            account.add(form.account)
        }
        let (days, beyond) = CycleDish.days(dishes, ration: ration, noting: &account)
        self.days = first.isCycle ? .cycle(days) : .day(days[1] ?? [])
        (date, doubts, hasPrices) = (first.isCycle ? nil : first.date, first.header.doubts, first.header.places["price_rub"] != nil)
        rivals = first.header.rivals
        (self.bad, self.account) = (bad + beyond.map { ($0, "") }, account)
    }
}
