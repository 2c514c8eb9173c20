import Directory

extension NotifierService {
    /// What becomes of the rows of Notifier's tables when the rights of the person who asked, gave or ordered end.
    static let givers: GiverBook = GiverBook([
        "trip_answer trip_place": .lapses("TripAnswer voids his consent, and with it the place. A refusal stands."),
        "poll_answer": .stands("It is the family's opinion, which orders nothing, and the other parent can change it."),
        "evening_meeting evening_wait evening_released_meeting":
            .lapses("SuspendMeetings frees his meetings and his place in the queue."),
        "paused_top_up": .lapses("It follows Ledger's automatic top-up."),
        "appeal appeal_entry message": .stands("Each side keeps what it has received. Readership stops whatever is written afterwards."),
        "contact information_application": .stands("It is the adult's own data or setting, and gives no right to a child."),
        "family_change staff_notice": .isDone,
        """
        announcement news_story school_event question
        """: .isSchools,
    ])
}
