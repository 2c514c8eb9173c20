import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Where news is written: in whose name, and what.
struct WriteStoryPage: Page {
    static let template = "news/write"
    let title: String
    let section = "announcements"
    /// The publisher selector; nil if the user publishes for only one school.
    let from: Field?
    /// What an authority is called.
    let authority: Field?
    let headline: Field
    let text: Field
    /// Whether it is to stand on the school's public page as well.
    let isPublic: Bool
}

extension WriteStoryPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        let inputs = PublishStory.inputs
        let right = try await database.read { try PublishingRight(of: visit.viewer, in: $0) }
        var names: [(value: PublishStory.Sender?, title: String)] = right.schools.map { (value: .school($0.id), title: $0.name) }
        if right.isForAuthorities {
            names += [
                (value: .body(.authority), title: visit.tr("An authorised body")),
                (value: .body(.regionalOperator), title: visit.tr("The regional operator")),
            ]
        }
        self.init(
            title: visit.tr("New piece of news"),
            from: names.count < 2 ? nil : form.field(inputs.sender, among: names),
            authority: right.isForAuthorities || errors[inputs.authority] != nil ? form.field(inputs.authority) : nil,
            headline: form.field(inputs.headline), text: form.field(inputs.text), isPublic: form.reader?.has(inputs.isPublic) ?? false)
    }
}
