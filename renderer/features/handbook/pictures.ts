import confirmEn from '../../../docs/pictures/confirm-en.png';
import confirmZh from '../../../docs/pictures/confirm-zh.png';
import deployEn from '../../../docs/pictures/deploy-en.png';
import deployZh from '../../../docs/pictures/deploy-zh.png';
import networkEn from '../../../docs/pictures/network-en.png';
import networkZh from '../../../docs/pictures/network-zh.png';
import nodesEn from '../../../docs/pictures/nodes-en.png';
import nodesZh from '../../../docs/pictures/nodes-zh.png';
import statusEn from '../../../docs/pictures/status-en.png';
import statusZh from '../../../docs/pictures/status-zh.png';

/** The URLs of the handbook's screenshots, by file name. `npm run pictures` regenerates them. */
export const pictureUrls: Readonly<Record<string, string>> = {
  'confirm-en.png': confirmEn,
  'confirm-zh.png': confirmZh,
  'deploy-en.png': deployEn,
  'deploy-zh.png': deployZh,
  'network-en.png': networkEn,
  'network-zh.png': networkZh,
  'nodes-en.png': nodesEn,
  'nodes-zh.png': nodesZh,
  'status-en.png': statusEn,
  'status-zh.png': statusZh,
};
