import Foundation
import Kernel
import Postgres
import Tables
import Web

/// The names of a list in which either end could be the surname. The preview asks, and the upload keeps the answers.
struct UnclearNames: Sendable {
    /// The preview's form.
    struct Question: Encodable, Sendable {
        let address: String
        let fields: [Field]
        /// Whether an answer is lacking, so that the preview does not offer to load the list.
        let isOpen: Bool
    }

    static let order: Input<WrittenName.Order> = Input.choice("order-{row}", of: WrittenName.Order.allCases)

    private let upload: UUID
    private let asked: [(question: NameColumn.Question, input: Input<WrittenName.Order>)]

    init(in roster: Roster, of upload: UUID) {
        self.upload = upload
        asked = roster.nameQuestions.map { ($0, Self.order.row(UUID.derived(from: upload, $0.key).text)) }
    }

    /// Returns what was answered for an upload, by the keys of the questions.
    static func answers(for upload: UUID, in transaction: borrowing Transaction) throws -> [String: WrittenName.Order] {
        try transaction.first(
            "select name_orders from list_completion where list_id = \(upload)",
            as: JSON<[String: WrittenName.Order]>.self)?.value ?? [:]
    }

    /// Returns the form; nil when every name is clear.
    func question(at school: UUID, _ visit: Visit) -> Question? {
        guard !asked.isEmpty else { return nil }
        let form = FormRenderer(for: visit, typed: nil)
        let fields: [Field] = asked.map { question, input in
            let written = WrittenName(question.example)
            let choices: [(value: WrittenName.Order, title: String)] = WrittenName.Order.allCases.compactMap { order in
                written[order].map { (order, visit.tr("surname %@, name %@", $0.surname, $0.given)) }
            }
            let label: String =
                question.count == 1
                ? question.example
                : visit.tr("%@ and %@ more in the column «%@»", question.example, question.count - 1, question.title)
            return form.field(input, question.order, among: choices, label: label)
        }
        return Question(
            address: Routes.address("/identity/schools/{school}/lists/{upload}/names", school, upload), fields: fields,
            isOpen: asked.contains(where: \.question.isOpen))
    }

    /// Stores the answers that the form has, unless the list is loaded already.
    func store(_ reader: FormReader, in transaction: borrowing Transaction) throws {
        var answers: [String: WrittenName.Order] = [:]
        for (question, input) in asked where reader.has(input) { answers[question.key] = try reader.read(input) }
        try transaction.execute(
            """
            insert into list_completion as kept (list_id, cells, name_orders)
            select id, '{}', \(JSON(answers)) from brought_list where id = \(upload) and taken_at is null for update
            on conflict (list_id) do update set name_orders = kept.name_orders || excluded.name_orders
            """)
    }
}
