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
        guard lines.count > Self.maximumLines else {
            text = Self.short(lines.joined(separator: "\n"))
            return
        }
        // Of many, the weightiest are told. Not even a headline says that a teacher's words are a remark.
        let report = ChildReport(alerts: told, about: child, words)
        let weightiest: [String] = report.matters.compactMap { matter in
            if matter.weight == .mark { return report.marksInShort?.asSentence }
            return matter.only.map { Self.line($0, isWoman: child?.gender == .female, words) }
                ?? matter.headline?.asSentence
        }
        text = Self.short(weightiest.withoutRepeats.prefix(Self.maximumLines).joined(separator: "\n"))
    }

    /// Creates the text of a ping about a message or an announcement, with the sender as its title.
    init(from: String, text: String) { (title, self.text) = (from, Self.short(text)) }

    static func line(_ notice: Notice, isWoman: Bool, _ words: Words) -> String {
        switch notice.kind {
        // JR-15: the pupil may hold his mother's telephone. What teachers write to her is read in the cabinet alone.
        case .remark, .comment: words.tr("A teacher has written to you: read it in your account")
        case .answer: words.tr("The canteen has answered you: read it in your account")
        case .entered, .left:
            [words.line(notice, isWoman: isWoman, showsMoney: true), words.time(of: notice)].compactMap(\.self).joined(separator: ", ")
        // No alert is sent for a lesson that a note covers, unless the teacher has entered «н/п».
        case .absence where notice.attendance?.state == .absent && notice.attendance?.isWithoutValidReason == false:
            "\(words.lineWithValue(notice, isWoman: isWoman)); \(words.tr("the school has had no note or explanation"))"
        default: words.lineWithValue(notice, isWoman: isWoman)
        }
    }

    private static func short(_ text: String) -> String { text.shortened(to: maximumLength) }
}
