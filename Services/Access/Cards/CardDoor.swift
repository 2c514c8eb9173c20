import Directory
import Kernel
import Lists
import Tables
import Web

extension ListDoor {
    /// The import endpoint for a school's list of cards.
    static let cards = ListDoor(
        "/access/schools/{school}/card-lists", .manageCards,
        from: [.init("people", "People", "/identity/people"), .init("gate", "Who is inside", "/access/inside")],
        .init(
            title: "Load cards", field: "A list of cards",
            hint: "Whose card it is (surname, name and class, or the number of the lists) and the number that is printed on it."),
        about: .init(
            "How the numbers are written", unchosen: "tell by each number",
            among: CardFormat.ofLists.map { .init($0.value, $0.english) }),
        kind: CardList.cards, example: [("ФИО", "Лосев Фёдор Ильич"), ("Класс", "7Б"), ("Номер карты", "0001234567")]
    ) { table, context, tx, outbox in
        let format = CardFormat.ofLists.first { $0.value == context.about }?.format ?? CardFormat()
        var list = CardList.withZeros(NamedRows(table), format: format)
        list.account.add(CardList.namesBesideNumbers(in: list))
        let report = try ImportCards(list, school: context.school, format: format).run(in: tx, outbox: outbox) { context.done.add(1) }
        let refused = Set(report.bad.map(\.line))
        let used: [Table.Row] = list.rows.filter { !refused.contains($0.line) && !$0["number"].isEmpty }
        if used.contains(where: { $0["kind"].isEmpty }) {
            list.account.guess(Sentence("Where the kind of a card is not named, it is entered as a service card."))
        }
        let stored = used.map { ListOutcome.Stored(table.shown($0)) }
        let waiting = Sentence(
            "Rows with a person's number that nobody at the school has: %@. Zvonok accepts their cards only when those people are entered.",
            "\(report.waiting)")
        let skipped: Sentence = Sentence(
            "Rows without a card: %@. These people get nothing by this list, and keep the cards that they have.", "\(report.withoutCard)")
        let remarks: [Sentence] = (report.withoutCard > 0 ? [skipped] : []) + (report.waiting > 0 ? [waiting] : [])
        var outcome = ListOutcome(
            [
                .init("cards given", report.assigned), .init("as before", report.unchanged),
                .init("wait for their people", report.waiting),
            ], isNews: report.assigned + report.waiting > 0, bad: report.bad.map { .init(line: $0.line, why: $0.why) },
            remarks: remarks, account: list.account, stored: stored)
        if report.waiting > 0 {
            outcome.heading =
                report.assigned + report.unchanged == 0 ? Sentence("No card is given yet") : Sentence("Some cards are not given yet")
        }
        return outcome
    }
}
