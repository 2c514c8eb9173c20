public import Directory
public import Foundation
public import Kernel
public import Messaging
public import Postgres
public import Tables

/// Settings that can be applied to any school. The value does not know where it was read from.
public protocol SchoolTemplate: Sendable {
    /// The parts that can be chosen one by one, in the order in which they are applied.
    static var parts: [TemplatePart] { get }

    /// Stores the settings at a school and publishes what follows from them. Applying them again changes nothing.
    ///
    /// A preview is the same call in a transaction that is rolled back.
    ///
    /// - Returns: the outcome of each part that is not skipped.
    func apply(to target: TemplateTarget, in tx: borrowing Transaction) throws -> [TemplateOutcome]
}

/// A part of a template, such as the bells.
public struct TemplatePart: Sendable, Hashable {
    /// What happens to a part at the school that receives it.
    public enum Mode: String, CaseIterable, Sendable {
        /// The school gets what it lacks, and keeps what it has.
        case add
        /// The template's values take the place of the school's own.
        case replace
        case skip
    }

    /// The part's name in a form and on the command line.
    public let key: String
    public let title: Sentence

    public init(_ key: String, _ title: Sentence) {
        self.key = key
        self.title = title
    }
}

/// The school that receives a template, and how it does so.
public struct TemplateTarget: Sendable {
    public let school: SchoolRecord
    /// Who applies the template; nil for the operator's command.
    public let person: UUID?
    public let now: Date
    /// Whether the transaction will be rolled back, so that nothing needs publishing.
    public let isPreview: Bool
    public let outbox: Outbox
    private let modes: [TemplatePart: TemplatePart.Mode]

    /// - Parameter modes: a part that it does not name is added.
    public init(
        _ school: SchoolRecord, modes: [TemplatePart: TemplatePart.Mode], by person: UUID?, at now: Date, isPreview: Bool, outbox: Outbox
    ) {
        self.school = school
        self.modes = modes
        self.person = person
        self.now = now
        self.isPreview = isPreview
        self.outbox = outbox
    }

    public var today: Day { school.zone.day(of: now) }

    public func mode(of part: TemplatePart) -> TemplatePart.Mode { modes[part] ?? .add }
}

/// What applying one part of a template did.
public struct TemplateOutcome: Sendable, Equatable {
    public let part: TemplatePart
    /// A line for each thing that was stored or removed.
    public var changes: [Sentence] = []
    /// What was left as it is, and what else the user should know.
    public var notes: [Sentence] = []

    public init(_ part: TemplatePart) { self.part = part }

    /// The outcome of a part of which the template has nothing.
    public init(empty part: TemplatePart) {
        self.part = part
        notes = [Sentence("The source has nothing to copy here.")]
    }

    /// The notes, or for a part that needed no change, a sentence that says so.
    public var remarks: [Sentence] { changes.isEmpty && notes.isEmpty ? [Sentence("The school has all of this already.")] : notes }

    /// The outcome in English, for a command's output.
    public var lines: [String] { (changes + remarks).map { "\(part.key): \($0)" } }
}
