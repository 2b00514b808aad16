/** The chat services whose group robots take a webhook. */
export const chatRobots = ['wecom', 'dingtalk', 'feishu'] as const;
export type ChatRobot = (typeof chatRobots)[number];

/** The request body of a plain text message. */
export const robotMessage = (robot: ChatRobot, text: string): object =>
  robot === 'feishu' ? { msg_type: 'text', content: { text } } : { msgtype: 'text', text: { content: text } };
