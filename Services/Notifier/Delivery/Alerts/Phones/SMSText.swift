import Directory
import Events
import Foundation
import Kernel
import Web

/// Words an alert as one SMS that names no mark, diet or remark (TX-2).
enum SMSText {
    /// One SMS in UCS-2 holds this many UTF-16 code units, so an emoji counts twice.
    static let maximumLength: Int = 70
    /// The longest name that leaves room for every general text.
    private static let longestName: Int = 20

    /// Returns the text for notices of one child and one kind, oldest first.
    ///
    /// Particulars that do not fit give way to a general text, because half a sentence may mislead.
    static func of(_ told: [Notice], kind: AlertKind, about child: ChildRecord?, _ words: Words) -> String {
        let name: String = fitted(child?.name?.given ?? child?.accountNumber ?? "", to: longestName)
        let isWoman: Bool = child?.gender == .female
        // The latest passage says where the child is now.
        let notices: [Notice] = kind == .passages ? Array(told.suffix(1)) : told
        if let last = notices.last, last.kind == .entered || last.kind == .left {
            let link: String = words.language == .russian ? " " : ": "
            return fitted(name + link + words.afterName(words.passage(last, isWoman: isWoman)))
        }
        let lines: [String] = notices.compactMap { particulars(of: $0, isWoman: isWoman, words) }
        let exact: String = "\(name): " + lines.withoutRepeats.map(words.afterName).joined(separator: "; ")
        if !lines.isEmpty, lines.count == notices.count, exact.utf16.count <= maximumLength { return fitted(exact) }
        return fitted("\(name): \(words.afterName(summary(of: notices, words) ?? general(kind, words)))")
    }

    /// Returns what a queued ping says. One that has no short text of its own only names its kind.
    static func of(_ ping: Ping, _ words: Words) -> String {
        fitted(ping.smsText ?? (ping.isCode ? "\(ping.title): \(words.afterName(ping.text))" : general(ping.kind, words)))
    }

    /// Returns nil for every fact that is not known to be harmless, such as a term at risk or a teacher's free text.
    private static func particulars(of notice: Notice, isWoman: Bool, _ words: Words) -> String? {
        switch notice.facts {
        case .attendance(let entry) where entry.state == .late: words.tr("Late for the lesson: %@", entry.subject)
        case .attendance(let entry): words.tr("Missed lesson: %@", entry.subject)
        case .discrepancy, .lesson, .unusualDay, .classChange: words.line(notice, isWoman: isWoman, showsMoney: false)
        case .withdrawnAlert: words.tr("The alert of an absence on %@ is withdrawn", words.format.date(notice.day))
        case .withdrawnPassage(let withdrawn):
            withdrawn.isEntry ? words.tr("The alert of an entry is withdrawn") : words.tr("The alert of an exit is withdrawn")
        case .blockedCardUse: words.tr("The blocked card has opened a gate")
        case .pickup(let news): words.headline(news, isWoman: isWoman)
        case .homeDays(let news): words.headline(news)
        case .lowBalance(let available, _): words.tr("Left on the account: %@", words.format.money(available))
        case .topUp(let amount, _): words.tr("The account is topped up by %@", words.format.money(amount))
        default: nil
        }
    }

    /// Returns a shorter line that still says what is wrong, where all notices have the same meaning.
    private static func summary(of notices: [Notice], _ words: Words) -> String? {
        let lines: [String?] = notices.map { notice in
            switch notice.facts {
            case .discrepancy(.absentWithoutReason, _, _): words.tr("Absent, and there is no note")
            case .discrepancy(.leftEarly, _, let time?): words.tr("Left school early at %@", time.text)
            case .discrepancy(.leftEarly, _, nil): words.tr("Left school early")
            case .discrepancy(.markedAbsent, _, _): words.tr("At school, but marked absent")
            case .attendance(let entry) where entry.state != .late: words.tr("Missed lessons, see your account")
            case .withdrawnAlert: words.tr("The alert of an absence is withdrawn")
            case .lesson: words.tr("The timetable has changed, see your account")
            case .pickup: words.tr("News of the extended day, see your account")
            default: nil
            }
        }
        return Set(lines).count == 1 ? lines[0] : nil
    }

    private static func general(_ kind: AlertKind, _ words: Words) -> String {
        switch kind {
        case .passages, .absences: words.tr("News of attendance, see your account")
        case .lessons, .homework: words.tr("News of lessons, see your account")
        case .money, .confirmations: words.tr("News of money, see your account")
        case .messages: words.tr("A new message, see your account")
        case .announcements: words.tr("A new announcement, see your account")
        default: words.tr("News from the school, see your account")
        }
    }

    /// Returns the text with plain spaces, cut between characters if it is too long.
    private static func fitted(_ text: String, to limit: Int = maximumLength) -> String {
        let plain: String = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        guard plain.utf16.count > limit else { return plain }
        var head: Substring = plain.prefix(limit)
        while head.utf16.count >= limit { head.removeLast() }
        return head + "…"
    }
}
