/// How large one message of a device may be. A turnstile with 1,500 passages on each school day stores 50,000 readings in 45 days.
enum MessageLimits {
    static let mostBytes: Int = 16 << 20
    static let mostReadings: Int = 100_000
}
