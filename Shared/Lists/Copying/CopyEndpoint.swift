import Directory
public import Foundation
import HTTPTypes
import Kernel
public import Messaging
public import Postgres
public import Tables
public import Web

/// The page and the form with which somebody who administers two schools copies a template from one to the other.
public struct CopyEndpoint<Template: SchoolTemplate>: Sendable {
    /// Reads a template from a school, as it is at a moment.
    public typealias Reader = @Sendable (UUID, Date, borrowing Transaction) throws -> Template

    /// Thrown to roll the copy back when the user has not seen its outcome yet.
    private struct Unseen: Error {
        let preview: CopyPreview
    }

    private let path: String
    private let words: CopyWords
    private let address: @Sendable (_ school: UUID, _ saved: Int?) -> String
    private let read: Reader
    private let inputs: CopyInputs = CopyInputs(Template.parts)

    /// - Parameters:
    ///   - path: the route, in which `{school}` is the school that receives the copy.
    ///   - address: returns the route's address, with the query parameter `saved`.
    public init(
        _ path: String, _ words: CopyWords, address: @escaping @Sendable (_ school: UUID, _ saved: Int?) -> String, read: @escaping Reader
    ) {
        self.path = path
        self.words = words
        self.address = address
        self.read = read
    }

    public func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let school: RouteSubject = .school(parameter: "school")
        book.page(path, .administer, about: school, inputs: Input.saved) { visit in
            try await page(visit, FormRenderer(for: visit, typed: nil), database, isSaved: visit.isAsked(.saved))
        }
        book.form(
            path, .administer, about: school, inputs: inputs.all,
            again: { try await page($0, FormRenderer(for: $0, errors: $1), database) }
        ) { try await copy($0, database, outbox) }
    }

    /// Copies if the form names the preview of exactly this outcome, and shows that preview otherwise.
    private func copy(_ visit: Visit, _ database: Database, _ outbox: Outbox) async throws -> Answer {
        let id: UUID = try visit.uuid("school")
        let reader: FormReader = try await visit.formReader()
        let (source, seen) = try reader.read(inputs.source, inputs.seen)
        let modes: [TemplatePart: TemplatePart.Mode] = try inputs.modes(in: reader)
        do {
            try await database.transaction { tx in
                guard let school: SchoolRecord = try Directory.school(id, in: tx) else { throw Problem.notFound }
                guard school.takesCopies else {
                    throw Problem(.conflict, "Nothing can be copied into a school that is closed or has a closing day.")
                }
                guard try visit.schoolsToCopy(into: id, in: tx).contains(where: { $0.id == source }) else { throw Problem.notFound }
                let target = TemplateTarget(
                    school, modes: modes, by: visit.viewer.personID, at: visit.now, isPreview: seen == nil, outbox: outbox)
                let preview = CopyPreview(try read(source, visit.now, tx).apply(to: target, in: tx), from: source, visit)
                guard let seen, seen.text == preview.seen else { throw Unseen(preview: preview) }
            }
        } catch let unseen as Unseen {
            let form: FormRenderer = FormRenderer(for: visit, typed: reader.form)
            return .page(try await page(visit, form, database, preview: unseen.preview, isOutdated: seen != nil), .ok)
        }
        return .seeOther(address(id, 1))
    }

    private func page(
        _ visit: Visit, _ form: FormRenderer, _ database: Database, preview: CopyPreview? = nil, isOutdated: Bool = false,
        isSaved: Bool = false
    ) async throws -> CopyPage {
        let id: UUID = try visit.uuid("school")
        let (school, sources) = try await database.read { (try Directory.school(id, in: $0), try visit.schoolsToCopy(into: id, in: $0)) }
        guard let school else { throw Problem.notFound }
        let outdated: String? =
            isOutdated ? visit.tr("Nothing was copied, because the result differs from the preview. Check it again.") : nil
        return CopyPage(
            title: visit.tr(words.title), section: words.section, school: school.name, hint: visit.tr(words.hint), action: address(id, nil),
            notice: isSaved ? visit.tr(words.done) : outdated, fields: sources.isEmpty ? [] : inputs.fields(sources, form, visit),
            takesCopies: school.takesCopies, preview: preview)
    }
}

/// The texts of a ``CopyEndpoint``'s page.
public struct CopyWords: Sendable {
    let section: String
    let title: Sentence
    let hint: Sentence
    let done: Sentence

    /// - Parameters:
    ///   - section: the section of the navigation menu.
    ///   - done: what the page says after the copy.
    public init(section: String, title: Sentence, hint: Sentence, done: Sentence) {
        self.section = section
        self.title = title
        self.hint = hint
        self.done = done
    }
}

/// The fields of the form: the source, and a mode for each part.
private struct CopyInputs: Sendable {
    let source: Input<UUID> = Input.identifier("from", .tr("Copy from the school"))
    /// Names the preview that the user has read.
    let seen: Input<UUID?> = Input.identifier("seen").optional
    private let parts: [(part: TemplatePart, mode: Input<TemplatePart.Mode?>)]

    init(_ parts: [TemplatePart]) {
        self.parts = parts.map { ($0, Input.choice($0.key, of: TemplatePart.Mode.allCases, title: Self.title).optional) }
    }

    var all: any Inputs { parts.reduce(source.and(seen) as any Inputs) { $0.and($1.mode) } }

    func modes(in reader: FormReader) throws -> [TemplatePart: TemplatePart.Mode] {
        var modes: [TemplatePart: TemplatePart.Mode] = [:]
        for (part, mode) in parts {
            let chosen: TemplatePart.Mode? = try reader.read(mode)
            modes[part] = chosen
        }
        return modes
    }

    func fields(_ sources: [SchoolRecord], _ form: FormRenderer, _ visit: Visit) -> [Field] {
        let modes: [(value: TemplatePart.Mode?, title: String)] = TemplatePart.Mode.allCases.map { ($0, Self.title($0).text(for: visit)) }
        return [form.field(source, sources.first?.id, among: sources.map { ($0.id, $0.name) })]
            + parts.map { form.field($0.mode, .some(.add), among: modes, label: visit.tr($0.part.title)) }
    }

    private static func title(_ mode: TemplatePart.Mode) -> Phrase {
        switch mode {
        case .add: .tr("Copy, and keep what the school has")
        case .replace: .tr("Copy in place of what the school has")
        case .skip: .tr("Do not copy")
        }
    }
}
