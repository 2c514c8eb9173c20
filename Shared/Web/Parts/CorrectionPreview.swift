import Foundation
import Kernel

/// What a correcting entry would change, with the form that confirms it, for the partial `correction`.
public struct CorrectionPreview: Encodable, Sendable, Equatable {
    /// One difference: whose it is, what has changed in words, and the sum.
    public struct Row: Encodable, Sendable, Equatable {
        public let title: String
        public let address: String?
        public let details: [String]
        public let amount: String

        public init(_ title: String, address: String? = nil, details: [String], amount: String) {
            self.title = title
            self.address = address
            self.details = details
            self.amount = amount
        }
    }

    /// The fields of the form.
    public struct Confirmation: Inputs {
        public let reason: Input<String> = Input.line(
            "reason", .tr("Reason for the correction"), maximumLength: 300,
            hint: .tr("It stays in the books with the date and the author.")
        ).ifEmpty(.tr("Write why this is corrected."))
        /// The ``CorrectionPreview/digest(of:)`` of the differences that the page showed.
        public let seen: Input<String> = Input.line("seen", maximumLength: 36)
    }

    public static let inputs = Confirmation()

    public let rows: [Row]
    /// The heading of the column of sums.
    let amountTitle: String
    /// Sentences on the totals, and on the month in which the entry will stand.
    public let notes: [String]
    /// Where the form goes; nil for a reader who may only look.
    public let action: String?
    public let seen: String
    let reason: Field
    let button: String

    public init(
        rows: [Row], amountTitle: String, notes: [String], action: String?, seen: String, reason: Field, button: String
    ) {
        self.rows = rows
        self.amountTitle = amountTitle
        self.notes = notes
        self.action = action
        self.seen = seen
        self.reason = reason
        self.button = button
    }

    /// Returns a fingerprint of the differences, in any order. A form whose fingerprint is out of date posts nothing.
    public static func digest(of differences: [String]) -> String {
        UUID.derived(from: namespace, differences.sorted().joined(separator: "\n")).text
    }

    private static let namespace = UUID(uuid: (0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0))
}
