import Directory
import Events
import Foundation
import Kernel
import Web

/// The title and text of a ping, kept brief because anybody who holds the phone can read them.
struct PingText: Sendable, Equatable {
    let title: String
    let text: String

    private static let maximumLines = 3
    private static let maximumLength = 240

    /// - Parameter told: notices of one child.
    init(_ told: [Notice], of child: ChildRecord?, _ words: Words) {
        title = child?.name?.given ?? child?.accountNumber ?? ""
        var lines: [String] = []
        for notice in told {
            let line = Self.line(notice, isWoman: child?.gender == .female, words)
            if !lines.contains(line) { lines.append(line) }
        }
        let all =
            lines.count > Self.maximumLines
            ? words.trn(told.count, "%d piece of news", "%d pieces of news") : lines.joined(separator: "\n")
        text = Self.short(all)
    }

    /// Creates the text of a ping about a message or an announcement, with the sender as its title.
    init(from: String, text: String) { (title, self.text) = (from, Self.short(text)) }

    static func line(_ notice: Notice, isWoman: Bool, _ words: Words) -> String {
        switch notice.kind {
        // JR-15: the pupil may hold his mother's telephone. What teachers write to her is read in the cabinet alone.
        case .remark, .comment: words.tr("A teacher has written to you: read it in the cabinet")
        case .answer: words.tr("The canteen has answered you: read it in the cabinet")
        case .entered, .left: "\(words.line(notice, isWoman: isWoman, showsMoney: true)), \(words.format.time(notice.at))"
        default: words.lineWithValue(notice, isWoman: isWoman)
        }
    }

    private static func short(_ text: String) -> String { text.count > maximumLength ? text.prefix(maximumLength - 1) + "…" : text }
}
